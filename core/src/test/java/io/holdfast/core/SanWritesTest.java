package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.isolation.ProofAttempt;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.volumes.LateWrites;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On a SAN with reservations each failed host is locked out. Only an array that has drained it ends the wait. */
class SanWritesTest {
    private static final long BOUND = 30_000;
    private final World world = World.withDefaults(3, 6, new Datastore.Location.San("3600a0b80", true));
    private final FakeHost host = world.at(1);
    private final VmId vm = world.on(1).getFirst();

    @BeforeEach
    void reservedSan() {
        Datastore store = world.state.datastores().get(FakeHost.STORE);
        assertThat(world.request(new Request.ChangeDatastore(new Datastore(
                        store.id(), store.name(), store.location(), Datastore.SCSI_DRIVER, true, (int) BOUND))))
                .isNull();
        world.arrayDrains = true;
    }

    private long millisFromProofToNextRun() {
        long run = world.state.placements().get(vm).run();
        world.until(
                90_000,
                () -> world.database.proofs.stream()
                        .anyMatch(record -> record.vm().equals(vm)));
        return world.until(2 * BOUND, () -> world.state.placements().get(vm).run() > run);
    }

    private List<Command.LockOut> lockOuts() {
        return world.sent(Command.LockOut.class);
    }

    @Test
    void aHostThatIsOffIsLockedOutAndItsGuestsStartAtOnce() {
        host.powerOff();
        assertThat(millisFromProofToNextRun()).isLessThan(1500);
        assertThat(world.database.proofs).allMatch(record -> record.proof() instanceof Proof.PoweredOff);
        assertThat(lockOuts()).singleElement().matches(lock -> lock.host().equals(World.host(1)));
        assertThat(world.database.failovers.values())
                .anyMatch(failover -> failover.rungs().stream()
                        .anyMatch(rung -> rung.kind() == ProofAttempt.Kind.LOCKED_OUT
                                && rung.outcome() == ProofAttempt.Outcome.PROVEN));
    }

    @Test
    void aNewLeaderDoesNotWaitForARunWhoseEndItSees() {
        host.powerOff();
        world.restartManager();
        assertThat(millisFromProofToNextRun()).isLessThan(1500);
    }

    @Test
    void aNewLeaderWaitsForARunThatHasEndedBeforeItsTime() {
        world.arrayDrains = false;
        host.powerOff();
        world.until(90_000, () -> !world.state.placements().get(vm).live());
        world.restartManager();
        assertThat(millisFromProofToNextRun()).isGreaterThanOrEqualTo(BOUND);
    }

    @Test
    void aHostWhoseLeaseHasExpiredIsToo() {
        host.bmcDead = true;
        host.powerOff();
        assertThat(millisFromProofToNextRun()).isLessThan(1500);
    }

    @Test
    void aLockOutThatIsTheProofNeedsNoWaitEither() {
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(3000)));
        host.bmcDead = true;
        host.powerOff();
        assertThat(millisFromProofToNextRun()).isLessThan(1500);
        assertThat(world.database.proofs).allMatch(record -> record.proof() instanceof Proof.LockedOut);
    }

    @Test
    void aLockOutWithoutADrainLeavesTheWait() {
        world.arrayDrains = false;
        host.powerOff();
        assertThat(millisFromProofToNextRun()).isBetween(BOUND, BOUND + 1500);
        assertThat(host.lockedOut).isTrue();
    }

    @Test
    void aLockOutThatFailsIsRepeatedAndHoldsNoStartUpBeyondTheWait() {
        world.storageDead = true;
        host.powerOff();
        assertThat(millisFromProofToNextRun()).isBetween(BOUND, BOUND + 1500);
        int tries = lockOuts().size();
        world.run(30_000);
        assertThat(lockOuts()).hasSizeGreaterThan(1).hasSize(tries);
    }

    @Test
    void aCrashOnALivingHostLocksNobodyOut() {
        host.end(vm, EndCause.CRASHED);
        assertThat(millisFromProofToNextRun()).isGreaterThanOrEqualTo(BOUND);
        assertThat(lockOuts()).isEmpty();
    }

    @Test
    void aParkedGuestThatTheGateKeepsIsNotLockedOutForItsNeighbour() {
        VmId kept = world.on(1).getLast();
        assertThat(world.request(
                        new Request.ChangeVm(world.state.vms().get(kept).withPriority(RestartPriority.NEVER))))
                .isNull();
        long run = world.state.placements().get(kept).run();
        PatienceTest.cut(true, host);
        assertThat(millisFromProofToNextRun()).isGreaterThanOrEqualTo(BOUND);
        assertThat(lockOuts()).isEmpty();

        PatienceTest.cut(false, host);
        world.until(2 * BOUND, () -> host.parked.isEmpty());
        assertThat(host.running).containsEntry(kept, run);
    }

    @Test
    void aDrainOfOneHostLeavesTheWaitForAnother() {
        host.end(vm, EndCause.CRASHED);
        world.at(2).powerOff();
        assertThat(millisFromProofToNextRun()).isGreaterThanOrEqualTo(BOUND);
        assertThat(world.at(2).lockedOut).isTrue();
    }

    private long predictedMillis(int... failing) {
        List<HostId> hosts = IntStream.of(failing).mapToObj(World::host).toList();
        var facts = new ManagerFacts("test", new ManagerFacts.Pair(true, true), Set.of(), null, null, null, Map.of());
        return new WhatIf(world.state, world.now(), facts)
                .play(new Outage(hosts, Outage.Plane.POWER, "", false, false)).vms().stream()
                        .filter(each -> each.to() != null)
                        .mapToLong(each -> each.downMillis())
                        .min()
                        .orElseThrow();
    }

    @Test
    void checkAndPreviewLeaveTheWaitOutOnlyWhereEveryHostCanEndTheWrites() {
        world.at(1).lateWrites = LateWrites.ENDED;
        world.at(2).lateWrites = LateWrites.ENDED;
        world.run(2 * BOUND);
        assertThat(Told.findings(world)).contains(Finding.WRITES_NOT_ENDED);
        assertThat(predictedMillis(1)).isGreaterThan(BOUND);

        world.at(3).lateWrites = LateWrites.ENDED;
        world.run(1000);
        assertThat(Told.findings(world)).contains(Finding.WRITES_ENDED);
        assertThat(predictedMillis(1)).isLessThan(BOUND);
        assertThat(predictedMillis(1, 2)).as("two at once").isGreaterThan(BOUND);
    }

    @Test
    void noPreviewCountsOnALockOutThatIsKnownToFail() {
        Datastore store = world.state.datastores().get(FakeHost.STORE);
        assertThat(world.request(new Request.ChangeDatastore(new Datastore(
                        store.id(), store.name(), store.location(), Datastore.SCSI_DRIVER, false, (int) BOUND))))
                .isNull();
        world.run(5000);
        Outage powerCut = new Outage(List.of(host.id), Outage.Plane.POWER, "", false, false);

        for (boolean works : List.of(true, false)) {
            var ofHost =
                    new ManagerFacts.OfHost(null, null, null, null, List.of(), works ? Set.of() : Set.of(store.id()));
            var facts = new ManagerFacts(
                    "test", new ManagerFacts.Pair(true, true), Set.of(), null, null, null, Map.of(host.id, ofHost));
            assertThat(new WhatIf(world.state, world.now(), facts)
                            .play(powerCut)
                            .vms())
                    .isNotEmpty()
                    .allMatch(each -> (each.to() != null) == works);
            assertThat(ReadinessCheck.of(world.state, world.now(), facts).vms().get(vm))
                    .extracting(Protection::holds)
                    .isEqualTo(works);
        }
    }
}
