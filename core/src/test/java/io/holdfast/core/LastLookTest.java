package io.holdfast.core;

import static io.holdfast.core.World.host;
import static io.holdfast.core.World.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Neither a BMC's "off" nor a person's word starts a VM elsewhere while its host lives (safety argument, section 3).
 * {@link World} fails at the first instant with two writers.
 */
class LastLookTest {
    private final World world = new World(4).withVms(4);

    private Rejected confirm(int number) {
        return world.request(new Request.ConfirmIsolation(host(number), "host" + number, "I looked"));
    }

    private void swapBmcs(int one, int other) {
        world.wired.put(host(one), host(other));
        world.wired.put(host(other), host(one));
    }

    private boolean alarm(Message message, int number) {
        return world.state
                .alarms()
                .containsKey(message.name() + "/" + host(number).value());
    }

    /** At each phase between reports, renewals and reads. */
    @Test
    void bmcThatWronglySaysOffOfALivingHostStartsNothingAndIsTold() {
        for (int phase = 0; phase < 1000; phase += 25) {
            World each = new World(3).withVms(3);
            each.run(phase);
            List<VmId> there = each.on(1);
            each.at(1).bmcLying = true;
            each.at(1).bmcLies = PowerState.OFF;
            each.at(1).managementCut = true;
            each.run(30_000);
            assertThat(each.on(1)).isEqualTo(there);
            assertThat(each.database.failovers).isEmpty();
            Alarm alarm = each.state.alarms().get(Message.ALARM_POWER_CONTRADICTED.name() + "/host1");
            assertThat(alarm.arguments()).first().isEqualTo("host1");
            assertThat(alarm.arguments().getLast()).as("who saw it alive").isIn("host2", "host3");
        }
    }

    @Test
    void powerCutCostsNoMoreThanTheLastLook() {
        List<Long> starts = new ArrayList<>();
        for (int phase = 0; phase < 1000; phase += 25) {
            World each = new World(3).withVms(3);
            each.run(phase);
            each.at(1).powerOff();
            starts.add(each.until(3000, () -> each.runningOn(vm(1)) != null));
            assertThat(each.state.alarms()).doesNotContainKey(Message.ALARM_POWER_CONTRADICTED.name() + "/host1");
        }
        starts.sort(null);
        assertThat(starts.get(starts.size() / 2)).isLessThan(1700);
    }

    /** Its lease is renewed before its agent reaches the manager, and the latest read was of before. */
    @Test
    void hostThatIsSwitchedOnAgainMakesNoLiarOfItsBmc() {
        for (int phase = 0; phase < 5000; phase += 250) {
            World each = new World(3).withVms(3);
            each.at(1).powerOff();
            each.run(10_000 + phase);
            each.at(1).managementCut = true;
            each.at(1).powerOn(each.nanos);
            for (int step = 0; step < 100; step++) {
                each.run(200);
                assertThat(each.state.alarms()).doesNotContainKey(Message.ALARM_POWER_CONTRADICTED.name() + "/host1");
            }
        }
    }

    /** Ceph pauses when it loses a host, so the others read that host's last renewal only seconds later. */
    @Test
    void lastRenewalThatIsSeenLateMakesNoLiarOfTheBmc() {
        for (int phase = 0; phase < 1000; phase += 50) {
            World each = World.withDefaults(3, 3);
            each.hosts.values().forEach(host -> host.readsHang = true);
            each.run(600);
            each.at(1).powerOff();
            each.run(900);
            // An agent vouches for its last read for three renewals.
            each.hosts.values().forEach(FakeHost::outdateReads);
            each.run(3000 + phase);
            each.hosts.values().forEach(host -> host.readsHang = false);
            long millis = each.until(30_000, () -> each.runningOn(vm(1)) != null);
            assertThat(each.state.alarms()).doesNotContainKey(Message.ALARM_POWER_CONTRADICTED.name() + "/host1");
            assertThat(millis).isLessThan(3000);
        }
    }

    @Test
    void bmcOfAnotherHostThatIsOffProvesNothing() {
        swapBmcs(1, 3);
        world.request(new Request.SetAdminState(host(3), AdminState.MAINTENANCE));
        world.run(5000);
        world.at(3).powerOff();
        world.run(20_000);
        List<VmId> there = world.on(1);
        world.at(1).managementCut = true;
        world.run(60_000);
        assertThat(world.on(1)).isEqualTo(there).isNotEmpty();
        assertThat(alarm(Message.ALARM_POWER_CONTRADICTED, 1)).isTrue();
    }

    /** The VMs of a host that hangs go on until its watchdog resets it. */
    @Test
    void forcedPowerOffThatHitsAnotherHostProvesNothingAndIsNotRepeated() {
        swapBmcs(1, 3);
        List<VmId> there = world.on(1);
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(5000)));
        world.at(1).managementCut = true;
        world.at(1).agent = false;
        world.until(10_000, () -> !world.at(3).power);
        world.until(2000, () -> alarm(Message.ALARM_POWER_OFF_HIT, 1));
        assertThat(world.state.alarms().get("ALARM_POWER_OFF_HIT/host1").arguments())
                .containsExactly("host1", "host3");
        world.at(3).powerOn(world.nanos);
        world.run(20_000);
        assertThat(world.at(3).power).isTrue();
        assertThat(there).isNotEmpty().allMatch(each -> world.runningOn(each) != null);
    }

    /** Found by a look now and then at a healthy host, long before it matters. */
    @Test
    void bmcThatSaysOffOfAReportingHostIsBelievedAgainWhenItSaysOn() {
        world.feed(new Event.PowerRead(world.now(), host(1), OperationId.NOBODY, PowerState.OFF, ""));
        assertThat(alarm(Message.ALARM_POWER_CONTRADICTED, 1)).isTrue();
        world.at(1).bmcLying = true;
        world.at(1).bmcLies = PowerState.OFF;
        world.at(1).managementCut = true;
        world.at(1).agent = false;
        world.run(5000);
        assertThat(world.database.failovers)
                .as("its VMs live until its watchdog resets it")
                .isEmpty();
        world.at(1).powerOff();
        world.feed(new Event.PowerRead(world.now(), host(1), OperationId.NOBODY, PowerState.ON, ""));
        assertThat(alarm(Message.ALARM_POWER_CONTRADICTED, 1)).isFalse();
        world.until(5000, () -> world.runningOn(vm(1)) != null);
    }

    @Test
    void nobodyConfirmsTheIsolationOfAHostThatRenewsItsLease() {
        world.at(1).managementCut = true;
        world.at(1).bmcDead = true;
        world.run(20_000);
        Rejected rejected = confirm(1);
        assertThat(rejected.message()).isEqualTo(Refusal.REJECT_HOST_RENEWS);
        assertThat(rejected.arguments()).startsWith("host1").contains("store");
        world.at(1).powerOff();
        assertThat(confirm(1)).as("its last writes may be on their way").isNotNull();
        world.run(3000);
        assertThat(confirm(1)).isNull();
        world.until(3000, () -> world.runningOn(vm(1)) != null);
    }

    @Test
    void nobodyConfirmsTheIsolationOfAHostThatAnswersItsPeers() {
        world.at(1).bmcDead = true;
        world.at(1).watchdogArmed = false;
        world.run(1000);
        world.at(1).agent = false;
        world.run(20_000);
        Rejected rejected = confirm(1);
        assertThat(rejected.message()).isEqualTo(Refusal.REJECT_HOST_ANSWERS);
        assertThat(rejected.arguments()).hasSize(2).startsWith("host1");
    }

    @Test
    void nobodyConfirmsWhatNobodySees() {
        world.at(1).managementCut = true;
        world.at(1).bmcDead = true;
        world.run(3000);
        for (int number = 2; number <= 4; number++) {
            world.at(number).storageCut = true;
        }
        world.run(8000);
        assertThat(confirm(1).message()).isEqualTo(Refusal.REJECT_HOST_UNSEEN);
    }

    private void loseSecondDatastore() {
        world.hosts.values().forEach(host -> host.secondLostNanos = world.nanos);
    }

    @Test
    void aVmOutlivesTheDatastoreOfItsReadOnlyDisk() {
        world.addSecondDatastore();
        Disk own = World.machine(5).disks().getFirst();
        Disk iso = new Disk("iso", FakeHost.SECOND, "debian.iso", 1L << 30, true);
        assertThat(world.request(new Request.AddVm(World.machine(5).withDisks(List.of(own, iso)))))
                .isNull();
        world.until(5000, () -> world.runningOn(vm(5)) != null);
        Placement before = world.state.placements().get(vm(5));
        loseSecondDatastore();
        world.run(30_000);
        assertThat(world.state.placements().get(vm(5))).isEqualTo(before);
        assertThat(world.state.recoveries()).isEmpty();
    }

    /** The last that the others saw there is a host that renews its lease. They go on saying so. */
    @Test
    void deadDatastoreDoesNotHoldBackTheVmsOfAHostThatDiesLater() {
        world.addSecondDatastore();
        loseSecondDatastore();
        world.run(10_000);
        List<VmId> there = world.on(1);
        assertThat(there).isNotEmpty();
        world.at(1).powerOff();
        world.until(3000, () -> there.stream().allMatch(each -> world.runningOn(each) != null));
        assertThat(alarm(Message.ALARM_POWER_CONTRADICTED, 1)).isFalse();
    }

    /**
     * One power feed may carry both. Until the others have lost their own leases there, the host seems to renew its.
     */
    @Test
    void bmcOfAHostThatDiesTogetherWithADatastoreIsStillBelieved() {
        world.addSecondDatastore();
        List<VmId> there = world.on(1);
        loseSecondDatastore();
        world.at(1).powerOff();
        world.until(8000, () -> there.stream().allMatch(each -> world.runningOn(each) != null));
        assertThat(alarm(Message.ALARM_POWER_CONTRADICTED, 1)).isFalse();
    }

    @Test
    void hostThatDiesAfterADatastoreIsSwitchedOffByForce() {
        world.addSecondDatastore();
        loseSecondDatastore();
        world.run(10_000);
        world.bmcs.trustSigns();
        world.at(1).managementCut = true;
        world.at(1).agent = false;
        world.until(10_000, () -> !world.at(1).power);
    }

    @Test
    void aPersonsWordCountsForTheVmsWhoseDatastoresAreSeen() {
        world.addSecondDatastore();
        world.request(new Request.AddVm(
                World.machine(5).withDisks(List.of(new Disk("d0", FakeHost.SECOND, "vm5", 1L << 30, false)))));
        world.until(5000, () -> world.runningOn(vm(5)) != null);
        int number = IntStream.rangeClosed(1, 4)
                .filter(each -> world.on(each).contains(vm(5)))
                .findFirst()
                .orElseThrow();
        List<VmId> others = new ArrayList<>(world.on(number));
        others.remove(vm(5));
        assertThat(others).isNotEmpty();
        world.at(number).bmcDead = true;
        world.at(number).powerOff();
        loseSecondDatastore();
        world.run(8000);
        assertThat(confirm(number)).isNull();
        assertThat(world.trace).contains(Message.OPERATOR_UNSEEN.name());
        world.until(3000, () -> others.stream().allMatch(each -> world.runningOn(each) != null));
        assertThat(world.state.placements().get(vm(5)).live())
                .as("nobody sees whether it writes")
                .isTrue();
        assertThat(confirm(number).message()).isEqualTo(Refusal.REJECT_HOST_UNSEEN);
    }

    @Test
    void nobodyConfirmsBeforeTheFailureWasNoticedOrWhenNothingRunsThere() {
        world.at(1).bmcDead = true;
        world.at(1).powerOff();
        world.run(100);
        assertThat(confirm(1).message()).isEqualTo(Refusal.REJECT_HOST_ALIVE);
        world.run(900);
        assertThat(confirm(1).message()).isEqualTo(Refusal.REJECT_NOTHING_TO_CONFIRM);
        world.until(30_000, () -> world.state.recoveries().isEmpty() && world.runningOn(vm(1)) != null);
        assertThat(confirm(1).message()).isEqualTo(Refusal.REJECT_NOTHING_TO_CONFIRM);
    }

    @Test
    void bmcOfAHostThatNobodyElseCanSeeProvesNothing() {
        World alone = World.withDefaults(1, 1);
        alone.at(1).managementCut = true;
        alone.at(1).bmcLying = true;
        alone.at(1).bmcLies = PowerState.OFF;
        alone.run(30_000);
        assertThat(alone.database.proofs).isEmpty();
        alone.at(1).managementCut = false;
        alone.run(5000);
        assertThat(alone.firstRunsGoOn()).isTrue();
    }

    @Test
    void bmcThatTellsTheUuidOfAnotherHostIsNeverToldToCutThePower() {
        world.at(4).powerOff();
        world.run(10_000);
        world.request(new Request.EnrolHost(host(4)));
        world.at(4).machine = "00112233-4455-6677-8899-aabbccddeeff";
        world.at(4).powerOn(world.nanos);
        world.run(20_000);
        swapBmcs(1, 4);
        Bmc bmc = Objects.requireNonNull(world.state.hosts().get(host(1)).bmc());
        world.feed(new Event.BmcIdentified(world.now(), host(1), bmc, "f".repeat(32)));
        assertThat(alarm(Message.ALARM_BMC_SWAPPED, 1))
                .as("a number of the board's own")
                .isFalse();

        for (String guid : List.of(
                "00112233445566778899aabbccddeeff",
                "33221100554477668899aabbccddeeff",
                "ffeeddccbbaa99887766554433221100")) {
            world.request(new Request.SetBmc(host(1), bmc));
            assertThat(alarm(Message.ALARM_BMC_SWAPPED, 1)).isFalse();
            world.feed(new Event.BmcIdentified(world.now(), host(1), bmc, guid));
            assertThat(alarm(Message.ALARM_BMC_SWAPPED, 1)).isTrue();
        }
        VmId hit = world.on(1).getFirst();
        world.at(1).powerOff();
        world.until(30_000, () -> world.runningOn(hit) != null);

        assertThat(alarm(Message.ALARM_POWER_OFF_HIT, 1)).isFalse();
    }
}
