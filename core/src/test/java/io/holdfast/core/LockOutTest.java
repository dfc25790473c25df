package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.isolation.ProofAttempt;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.LeaseProfile;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * The rung LockedOut (safety argument, sections 3 and 4): when it is sought, what it proves, and how the host is let in
 * again.
 */
class LockOutTest {
    private final World world = new World(4).withVms(4);
    private final HostId first = Objects.requireNonNull(world.runningOn(World.vm(1)));
    private final FakeHost host = Objects.requireNonNull(world.hosts.get(first));

    /** The least patience: a lock-out then comes before the expiry. */
    private void storage(boolean driver, boolean expiryProves) {
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(3000)));
        world.request(new Request.ChangeDatastore(new Datastore(
                FakeHost.STORE,
                "store",
                new Datastore.Location.Iscsi("10.77.2.2:3260", "iqn.store", 0),
                driver ? "head" : null,
                expiryProves)));
    }

    private boolean restarted() {
        return world.placement(1).run() > 1 && world.placement(1).live();
    }

    @Test
    void powerCutThatTakesTheBmcAlongIsProvenByTheStorageLongBeforeTheLeaseExpires() {
        storage(true, true);
        host.bmcDead = true;
        host.powerOff();
        assertThat(world.until(9_000, this::restarted)).isBetween(4_000L, 9_000L);
        assertThat(world.database.proofs).anyMatch(record -> record.proof() instanceof Proof.LockedOut);
        assertThat(world.database.failovers.values())
                .anyMatch(failover -> failover.rungs().stream()
                        .anyMatch(rung -> rung.kind() == ProofAttempt.Kind.LOCKED_OUT
                                && rung.outcome() == ProofAttempt.Outcome.PROVEN));
    }

    @Test
    void aLetInWhoseAnswerWasLostCostsNoLaterGuest() {
        World parks = World.withDefaults(2, 1, PatienceTest.CEPH);
        PatienceTest.cut(true, parks.at(1));
        parks.until(90_000, () -> World.host(2).equals(parks.runningOn(World.vm(1))));
        parks.lost = Command.LetIn.class::isInstance;
        PatienceTest.cut(false, parks.at(1));
        parks.until(10_000, () -> !parks.sent(Command.LetIn.class).isEmpty());
        parks.at(1).lockedOut = false;
        parks.run(3000);
        assertThat(parks.request(new Request.MoveVm(World.vm(1), World.host(1), true)))
                .isNull();
        parks.run(5000);
        long run = parks.placement(1).run();

        PatienceTest.pause(parks, 6000, parks.at(1));
        parks.run(10_000);
        assertThat(parks.at(1).running).containsEntry(World.vm(1), run);
        assertThat(parks.at(1).parked).isEmpty();
    }

    @Test
    void aStorageThatAnswersSlowlyStillLetsTheHostIn() {
        World slow = World.withDefaults(2, 1, PatienceTest.CEPH);
        PatienceTest.cut(true, slow.at(1));
        slow.until(90_000, () -> World.host(2).equals(slow.runningOn(World.vm(1))));
        slow.lockOutMillis = 10_000;
        PatienceTest.cut(false, slow.at(1));
        slow.until(
                30_000, () -> slow.state.facts().get(World.host(1)).lockOuts().isEmpty());
    }

    @Test
    void storageThatNobodyCanTellIsNotAsked() {
        host.bmcDead = true;
        host.powerOff();
        world.until(25_000, this::restarted);
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
        assertThat(world.database.proofs).noneMatch(record -> record.proof() instanceof Proof.LockedOut);
    }

    @Test
    void expiredLeaseIsNoProofWhereOperationsOfADeadClientMayWaitInTheStorage() {
        storage(true, false);
        world.storageDead = true;
        host.bmcDead = true;
        host.powerOff();
        world.run(60_000);
        assertThat(restarted()).isFalse();
        assertThat(world.sent(Command.LockOut.class))
                .as("asked again and again")
                .hasSizeGreaterThan(5);
        world.storageDead = false;
        world.until(8_000, this::restarted);
        assertThat(world.database.proofs).anyMatch(record -> record.proof() instanceof Proof.LockedOut);
    }

    @Test
    void hostThatShowsAnySignOfLifeIsNotLockedOut() {
        storage(true, true);
        host.managementCut = true;
        world.run(30_000);
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
    }

    @Test
    void pausedClusterLocksNobodyOut() {
        storage(true, true);
        world.request(new Request.SetHaMode(HaMode.FREEZE));
        host.bmcDead = true;
        host.powerOff();
        world.run(12_000);
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
        world.request(new Request.SetHaMode(HaMode.ACTIVE));
        world.until(3_000, this::restarted);
    }

    @Test
    void hostThatComesBackIsLetInOnlyOnceNothingOfBeforeIsAlive() {
        storage(true, true);
        host.bmcDead = true;
        host.managementCut = true;
        host.storageCut = true;
        host.agent = false; // Hung: its processes write on until the watchdog resets it.
        host.watchdogArmed = false;
        world.until(9_000, this::restarted);
        assertThat(host.runs(World.vm(1))).as("alive, but locked out").isTrue();
        assertThat(host.lockedOut).isTrue();
        host.agent = true;
        host.managementCut = false;
        world.run(600);
        assertThat(world.sent(Command.LetIn.class))
                .as("still the same generation")
                .isEmpty();
        host.storageCut = false;
        world.until(20_000, () -> !host.lockedOut);
        assertThat(host.running).isEmpty();
        world.run(3_000);
        assertThat(world.state.facts().get(first).lockOuts()).isEmpty();
    }

    /** The host hangs just after its runs were adopted. It would else be let in for a boot that is no news. */
    @Test
    void lockOutNamesTheBootOfTheRunsThatARestoredDatabaseHadMissed() {
        storage(true, true);
        var backup = world.database.stored;
        host.powerOff();
        world.until(9_000, this::restarted);
        host.powerOn(world.nanos);
        world.run(120_000);
        assertThat(world.request(new Request.MoveVm(World.vm(1), first, true))).isNull();
        world.until(15_000, () -> first.equals(world.runningOn(World.vm(1))));
        world.run(2_000);
        String boot = world.placement(1).hostBootId();
        world.restoreBackup(backup);
        world.run(5_000);
        host.bmcDead = true;
        host.managementCut = true;
        host.storageCut = true;
        host.agent = false;
        host.watchdogArmed = false;
        assertThat(world.request(new Request.AdoptRuns("cluster", List.of()))).isNull();
        world.run(1_000);
        world.request(new Request.SetHaMode(HaMode.ACTIVE));
        world.until(20_000, () -> !world.state.facts().get(first).lockOuts().isEmpty());
        assertThat(world.state.facts().get(first).bootId()).isNotEqualTo(boot);
        assertThat(world.state.facts().get(first).lockOuts().getFirst().bootId())
                .isEqualTo(boot);
    }

    @Test
    void newLeaderKnowsWhomToLetIn() {
        storage(true, true);
        host.bmcDead = true;
        host.powerOff();
        world.until(9_000, this::restarted);
        world.restartManager();
        assertThat(world.state.facts().get(first).lockOuts()).hasSize(1);
        host.powerOn(world.nanos);
        world.until(10_000, () -> !host.lockedOut);
        world.until(3_000, () -> world.state.facts().get(first).lockOuts().isEmpty());
    }

    @Test
    void answerToALockOutOfBeforeTheSuspicionProvesNothing() {
        Script script = new Script(true);
        script.feed(
                new Event.LockOutDone(script.now(), Script.H1, Script.A, new OperationId(5, 1), true, false, "late"));
        assertThat(script.proven()).isFalse();
    }

    @Test
    void answerThatComesAfterTheNextQuestionCounts() {
        storage(true, false);
        world.lockOutMillis = 9_000;
        host.bmcDead = true;
        host.powerOff();
        world.until(20_000, this::restarted);
    }

    private void cephWithLongLease() {
        world.request(new Request.ChangeDatastore(new Datastore(
                FakeHost.STORE,
                "store",
                new Datastore.Location.Iscsi("10.77.2.2:3260", "iqn.store", 0),
                Datastore.CEPH_DRIVER,
                false)));
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withLease(LeaseProfile.ARRAY)));
        world.hosts.values().forEach(each -> each.lease = LeaseProfile.ARRAY);
        world.run(3_000);
    }

    @Test
    void hostThatReturnsFromALockOutEndsItsOldRunAndIsLetIn() {
        cephWithLongLease();
        host.managementCut = true;
        host.storageCut = true;
        assertThat(world.until(42_000, this::restarted))
                .as("the long lease keeps its patience")
                .isGreaterThan(39_000);
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
        host.managementCut = false;
        host.storageCut = false;
        world.until(5_000, () -> !host.runs(World.vm(1)));
        world.until(60_000, () -> !host.lockedOut);
    }

    @Test
    void vmsLeaveAHostThatLostItsCableToCephAfterThePatience() {
        cephWithLongLease();
        host.storageCut = true;
        host.noCarrier = true;
        assertThat(world.until(16_500, this::restarted)).isGreaterThan(14_400L);
        assertThat(world.placement(1).host()).isNotEqualTo(first);
        assertThat(host.runs(World.vm(1))).isFalse();
    }

    @Test
    void hostWhoseLeaseOnCephMerelyStandsStillKeepsItsVms() {
        cephWithLongLease();
        host.storageCut = true;
        world.run(35_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void lastHostToComeBackAfterARestartOfTheStorageSwitchKeepsItsVms() {
        cephWithLongLease();
        world.hosts.values().forEach(each -> each.noCarrier = true);
        poolPauses();
        world.hosts.values().forEach(each -> each.noCarrier = each.id.equals(first));
        world.run(10_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    private void poolPauses() {
        world.hosts.values().forEach(each -> each.storageCut = true);
        world.run(10_000);
        world.hosts.values().forEach(each -> each.storageCut = each.id.equals(first));
    }

    @Test
    void partitionedHostThatIsTheLastToRenewAfterAPauseOfCephKeepsItsVms() {
        cephWithLongLease();
        host.managementCut = true;
        poolPauses();
        world.run(6_000);
        host.storageCut = false;
        world.run(60_000);
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
    }

    @Test
    void hostThatAnswersItsPeersIsLockedOutOnlyAfterAMinute() {
        cephWithLongLease();
        host.managementCut = true;
        host.peersReach = true;
        host.storageCut = true;
        world.run(58_000);
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
        world.until(4000, this::restarted);
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }
}
