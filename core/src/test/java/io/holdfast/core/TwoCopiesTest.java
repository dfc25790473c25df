package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.datastores.Copies;
import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A datastore has been copied, and some hosts reach the copy. */
class TwoCopiesTest {
    private static final Datastore.Location FILER = new Datastore.Location.SharedPath("/srv/filer");

    /** The slots as they were copied, and as the hosts that went over have left them on the original. */
    private final Map<HostId, long[]> copied = new HashMap<>();

    private final Map<HostId, long[]> left = new HashMap<>();
    private final Set<HostId> remounted = new HashSet<>();
    private final Set<HostId> fellBack = new HashSet<>();
    private World world = World.withDefaults(1, 0, FILER);

    private void begin(int hosts) {
        world = World.withDefaults(hosts, hosts, FILER);
        world.told = this::told;
        world.run(2000);
        world.hosts.forEach((id, host) -> copied.put(id, slot(host)));
        world.run(10_000);
    }

    private long[] slot(FakeHost host) {
        return new long[] {host.generation, host.sequence, world.nanos};
    }

    private void goOver(int host) {
        left.put(World.host(host), slot(world.at(host)));
    }

    private void restartKeeperOnTheCopy(int host) {
        goOver(host);
        fellBack.add(World.host(host));
        world.at(host).sequence += 1024;
    }

    private void bootOnTheCopy(int host) {
        goOver(host);
        world.at(host).reboot(world.nanos);
    }

    private Report told(HostId host, Report of) {
        List<LeaseObservation> slots = new ArrayList<>();
        for (LeaseObservation seen : of.observations()) {
            boolean onCopy = left.containsKey(host);
            long[] still = onCopy == left.containsKey(seen.host()) ? null : (onCopy ? copied : left).get(seen.host());
            slots.add(
                    still == null
                            ? seen
                            : new LeaseObservation(
                                    seen.datastore(),
                                    seen.host(),
                                    still[0],
                                    still[1],
                                    (world.nanos - Objects.requireNonNull(left.get(onCopy ? host : seen.host()))[2])
                                            / World.MILLI,
                                    seen.observerHeld(),
                                    seen.management(),
                                    seen.business(),
                                    0,
                                    List.of()));
        }
        List<LeaseStatus> leases = of.leases().stream()
                .map(lease -> lease.with(
                        new LeaseLegs(
                                true,
                                lease.legs().storageSilent(),
                                0,
                                false,
                                false,
                                false,
                                remounted.contains(host),
                                fellBack.contains(host),
                                false),
                        lease.readAfter()))
                .toList();
        return new Report(
                of.sequence(),
                leases,
                of.vms(),
                of.uplinks(),
                slots,
                of.libvirtConnected(),
                of.watchdog(),
                of.highestEpoch(),
                of.cpuLoadCores(),
                of.memoryUsedBytes(),
                of.inventoryComplete(),
                of.managementUplinks(),
                of.highestCommit(),
                of.leaseProfile(),
                of.sentNanos());
    }

    private List<String> named() {
        return world.state.alarms().values().stream()
                .filter(alarm -> alarm.message() == Message.ALARM_DATASTORE_COPIES)
                .map(alarm -> alarm.arguments().get(1))
                .toList();
    }

    private String name(int host) {
        return World.inventory(host).name();
    }

    private String refusal(VmId vm, int host, boolean live) {
        Rejected refused = world.request(new Request.MoveVm(vm, World.host(host), live));
        return refused == null ? "" : refused.message().english(refused.arguments());
    }

    private boolean isProtected(VmId vm) {
        return Objects.requireNonNull(ReadinessCheck.of(world.state, world.now(), Told.facts(world))
                        .vms()
                        .get(vm))
                .holds();
    }

    @Test
    void hostWithANewMountTakesNoVmAndItsGuestsMayLeave() {
        begin(2);
        VmId first = world.on(1).getFirst();
        VmId second = world.on(2).getFirst();
        assertThat(isProtected(first)).isTrue();
        remounted.add(World.host(2));
        world.run(2000);
        assertThat(named()).containsExactly(name(2));
        assertThat(refusal(first, 2, true)).contains("two copies");
        assertThat(refusal(first, 2, false)).contains("two copies");
        assertThat(isProtected(first)).isFalse();
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(refusal(second, 1, true)).isEmpty();
        remounted.clear();
        world.run(2000);
        assertThat(named()).isEmpty();
    }

    @Test
    void hostThatBootsOnTheCopyGetsNoVmEvenBeforeTheAlarm() {
        begin(2);
        VmId first = world.on(1).getFirst();
        VmId second = world.on(2).getFirst();
        bootOnTheCopy(2);
        world.run(30_000);
        assertThat(world.runningOn(second)).isEqualTo(World.host(1));
        assertThat(world.placement(2).highestRun() + world.placement(1).highestRun())
                .isEqualTo(3);
        assertThat(named()).containsExactly(name(2));
        assertThat(refusal(first, 2, true)).contains("two copies");
        assertThat(isProtected(first)).isFalse();
        left.clear();
        world.run(3000);
        assertThat(named()).isEmpty();
    }

    @Test
    void hostOnTheCopyIsFoundBeforeTheAlarmThoughNoTwoHostsReadEachOther() {
        begin(3);
        world.told = (host, report) -> FewWitnesses.ofTheNext(host, told(host, report));
        bootOnTheCopy(2);
        world.until(30_000, () -> cameUpOnACopy(2));
        assertThat(named()).isEmpty();
        assertThat(List.of(1, 3)).noneMatch(this::cameUpOnACopy);
    }

    private boolean cameUpOnACopy(int host) {
        return new Copies(world.state.stored(), world.state.health()).cameUpOnACopy(World.host(host), FakeHost.STORE);
    }

    @Test
    void failoverStaysOnTheOriginal() {
        begin(3);
        VmId vm = world.on(1).getFirst();
        restartKeeperOnTheCopy(2);
        world.run(8000);
        assertThat(named()).containsExactly(name(2));
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(isProtected(vm)).isTrue();
        world.at(1).powerOff();
        world.run(15_000);
        assertThat(world.runningOn(vm)).isEqualTo(World.host(3));
        assertThat(named()).containsExactly(name(2));
    }

    @Test
    void slotThatStandsStillOnTheCopyProvesNoExpiry() {
        begin(2);
        VmId vm = world.on(1).getFirst();
        restartKeeperOnTheCopy(2);
        world.run(1000);
        world.at(1).managementCut = true;
        world.run(400_000);
        assertThat(world.at(1).writes(vm)).isTrue();
        assertThat(world.state.placements().get(vm)).matches(run -> run.live() && run.run() == 1);
    }

    @Test
    void newLeaderKnowsThatTheDeadHostHadTheOriginal() {
        begin(2);
        VmId vm = world.on(1).getFirst();
        restartKeeperOnTheCopy(2);
        world.run(8000);
        world.stopManager();
        world.at(1).powerOff();
        world.restartManager();
        world.run(60_000);
        assertThat(world.runningOn(vm)).isNull();
        assertThat(world.state.recoveries().get(vm).waiting().reason()).isEqualTo(Waiting.Reason.TWO_COPIES);
        assertThat(named()).containsExactly(name(2));
    }

    @Test
    void parkedGuestIsNotWokenOnTheCopy() {
        world = World.withDefaults(3, 3);
        world.told = this::told;
        world.run(2000);
        world.hosts.forEach((id, host) -> copied.put(id, slot(host)));
        world.run(10_000);
        VmId vm = world.on(1).getFirst();
        world.hosts.values().forEach(host -> host.storageCut = host.managementCut = true);
        world.run(10_000);
        assertThat(world.at(1).parked).contains(vm);

        goOver(1);
        fellBack.add(World.host(1));
        world.hosts.values().forEach(host -> host.storageCut = host.managementCut = false);
        world.run(30_000);

        assertThat(world.at(1).parked).contains(vm);
        assertThat(world.at(2).parked).isEmpty();
        assertThat(world.state.alarms().get("ALARM_STAYS_PARKED/host1").arguments())
                .contains(Phrase.PARKED_ON_A_COPY.asArgument("store"));

        left.clear();
        fellBack.clear();
        world.run(10_000);
        assertThat(world.firstRunsGoOn()).isTrue();
    }

    @Test
    void deadHostsPausedStorageAndHangingReadsAreNoCopies() {
        begin(3);
        world.overheard = _ -> assertThat(named()).isEmpty();
        world.at(2).readsHang = true;
        world.run(20_000);
        world.at(2).readsHang = false;
        world.hosts.values().forEach(host -> host.storageCut = true);
        world.run(20_000);
        world.hosts.values().forEach(host -> host.storageCut = false);
        world.run(5000);
        VmId vm = world.on(1).getFirst();
        world.at(1).powerOff();
        world.run(30_000);
        assertThat(world.runningOn(vm)).isIn(World.host(2), World.host(3));
    }
}
