package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.HostFailures;
import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.readiness.ReserveProof;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.DiskSpace;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Readiness;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.settings.HaMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A line is green only when somebody has measured that it is, and so is a VM. */
class ReadinessTest {
    private static final DiskSpace ROOMY = new DiskSpace(50L << 30, 100L << 30, false);

    private final World world = new World(3).withVms(3);
    private final Map<HostId, ManagerFacts.OfHost> known = new TreeMap<>();
    private ManagerFacts.@Nullable Pair pair = new ManagerFacts.Pair(true, true);
    private Set<HostId> nodes = Set.of();

    private Readiness look() {
        long wall = world.now().wallMillis();
        for (int number = 1; number <= 3; number++) {
            known.putIfAbsent(World.host(number), power(PowerState.ON, 0));
        }
        return ReadinessCheck.of(
                world.state, world.now(), new ManagerFacts("test", pair, nodes, 400L, wall - 3_600_000, ROOMY, known));
    }

    @Test
    void thePlansOfFailuresAreKeptUntilTheRoomChanges() {
        HostFailures first = plans(null);
        world.run(2000);
        assertThat(plans(first)).isSameAs(first);
        world.request(new Request.StopVm(world.on(2).getFirst(), true, 0));
        world.run(2000);
        assertThat(plans(first)).isNotSameAs(first);
    }

    private HostFailures plans(@Nullable HostFailures former) {
        List<HostFailures> used = new ArrayList<>();
        ReadinessCheck.of(
                world.state,
                world.now(),
                Told.facts(world),
                occupancy -> {
                    used.add(HostFailures.of(occupancy, former));
                    return used.getLast();
                },
                ReserveProof::of);
        return used.getLast();
    }

    private ManagerFacts.OfHost power(PowerState state, long agoMillis) {
        return new ManagerFacts.OfHost(
                new ManagerFacts.PowerAnswer(state, "", world.now().wallMillis() - agoMillis), 3L, 1800L, ROOMY);
    }

    private static Check line(Readiness readiness, @Nullable HostId host, Topic topic) {
        List<Check> found = readiness.checks().stream()
                .filter(check -> check.topic() == topic && Objects.equals(check.host(), host))
                .toList();
        assertThat(found).as(host + " " + topic).hasSize(1);
        return found.getFirst();
    }

    private void is(@Nullable HostId host, Topic topic, Mark mark, Finding finding) {
        Check check = line(look(), host, topic);
        assertThat(check.finding()).isEqualTo(finding);
        assertThat(check.mark()).as(finding.name()).isEqualTo(mark);
    }

    private Protection protection(int vm) {
        return look().vms().get(World.vm(vm));
    }

    private int hostOf(int vm) {
        return Integer.parseInt(world.runningOn(World.vm(vm)).value().substring("host".length()));
    }

    @Test
    void aDiskThatTakesNoWritesIsAProblemHoweverEmpty() {
        DiskSpace readOnly = new DiskSpace(50L << 30, 100L << 30, true);
        known.put(World.host(1), new ManagerFacts.OfHost(null, 3L, 1800L, readOnly));
        is(World.host(1), Topic.DISK, Mark.PROBLEM, Finding.DISK_READ_ONLY);
    }

    @Test
    void aLeaseWithOneLegIsAWarning() {
        is(World.host(1), Topic.LEASE, Mark.WARNING, Finding.LEASE_ONE_LEG);
        world.at(1).olderKeeper = true;
        world.withTwoLegs();
        is(World.host(1), Topic.LEASE, Mark.WARNING, Finding.LEASE_ONE_LEG);
        is(World.host(2), Topic.LEASE, Mark.OK, Finding.LEASE_READ);
    }

    @Test
    void aDatastoreWhereGuestsCannotBeParkedIsAWarning() {
        world.at(1).unboundedWrites = true;
        world.withTwoLegs();
        is(World.host(1), Topic.LEASE, Mark.WARNING, Finding.LEASE_NO_PARKING);
    }

    @Test
    void aHealthyClusterIsGreenButForItsSingleCables() {
        world.withTwoLegs();
        Readiness readiness = look();
        assertThat(readiness.checks())
                .filteredOn(check -> check.mark() != Mark.OK)
                .extracting(Check::finding)
                .containsOnly(Finding.UPLINK_SINGLE)
                .hasSize(3);
        assertThat(readiness.worst()).isEqualTo(Mark.WARNING);
        assertThat(readiness.vms().values()).hasSize(3).allMatch(Protection::holds);
    }

    @Test
    void whatNobodyHasMeasuredIsNotGreen() {
        Readiness readiness = ReadinessCheck.of(
                world.state,
                world.now(),
                new ManagerFacts("test", new ManagerFacts.Pair(null, null), Set.of(), null, null, null, Map.of()));
        for (Topic topic : List.of(Topic.MANAGEMENT, Topic.ARBITER, Topic.BACKUP, Topic.DISK, Topic.CERTIFICATE)) {
            assertThat(line(readiness, null, topic).mark()).isEqualTo(Mark.UNKNOWN);
        }
        for (Topic topic : List.of(Topic.BMC, Topic.DISK, Topic.CERTIFICATE, Topic.CLOCK)) {
            assertThat(line(readiness, World.host(1), topic).mark()).isEqualTo(Mark.UNKNOWN);
        }
    }

    @Test
    void withoutABmcAFailoverWaitsForTheLeaseAndForThePatience() {
        Host host = Objects.requireNonNull(world.state.hosts().get(World.host(1)));
        world.request(new Request.ChangeHost(new Host(
                host.id(),
                host.name(),
                host.managementAddress(),
                host.cpuCores(),
                host.memoryBytes(),
                null,
                host.leaseSlot(),
                host.datastores(),
                host.networks(),
                host.admin())));
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(40_000)));
        assertThat(line(look(), host.id(), Topic.BMC).arguments()).startsWith("40");
    }

    @Test
    void anOldAnswerOfABmcSaysNothingOfNow() {
        known.put(World.host(1), power(PowerState.ON, 200_000));
        is(World.host(1), Topic.BMC, Mark.UNKNOWN, Finding.BMC_UNASKED);
    }

    @Test
    void aDeadBmcIsAProblemOnlyWhereTheLeaseProvesNothing() {
        HostId host = World.host(hostOf(1));
        known.put(host, power(PowerState.UNREACHABLE, 0));
        is(host, Topic.BMC, Mark.WARNING, Finding.BMC_FAILS);
        assertThat(protection(1).holds()).isTrue();
        world.hosts.get(host).watchdogArmed = false;
        world.run(1000);
        is(host, Topic.BMC, Mark.PROBLEM, Finding.BMC_FAILS);
        is(host, Topic.WATCHDOG, Mark.PROBLEM, Finding.WATCHDOG_MISSING);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_NO_PROOF);
    }

    @Test
    void aBmcThatSaysOffOfALivingHostIsAnothers() {
        known.put(World.host(1), power(PowerState.OFF, 0));
        is(World.host(1), Topic.BMC, Mark.WARNING, Finding.BMC_SAYS_OFF);
    }

    @Test
    void vmOnCephIsProtectedWithoutAWatchdog() {
        world.hosts.values().forEach(host -> host.watchdogArmed = false);
        world.request(new Request.ChangeDatastore(new Datastore(
                FakeHost.STORE,
                "store",
                new Datastore.Location.Iscsi("10.77.2.2:3260", "iqn.store", 0),
                Datastore.CEPH_DRIVER,
                false)));
        world.run(1000);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_PROTECTED);
    }

    @Test
    void aBmcAloneProtectsNothingForItDiesWithTheHostsPower() {
        HostId host = World.host(hostOf(1));
        world.hosts.get(host).watchdogArmed = false;
        world.run(1000);
        is(host, Topic.BMC, Mark.OK, Finding.BMC_ANSWERS);
        is(host, Topic.WATCHDOG, Mark.PROBLEM, Finding.WATCHDOG_MISSING);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_ONLY_BMC);
    }

    @Test
    void vmWithoutADiskHearsThatItNeedsOneAndNoWatchdog() {
        Vm diskless = World.machine(9).withDisks(List.of()).withBoot(new Boot("/kernel", "", ""));
        assertThat(world.request(new Request.AddVm(diskless))).isNull();
        world.until(
                10_000,
                () -> world.runningOn(diskless.id()) != null
                        && world.state.recoveries().isEmpty());
        assertThat(protection(9).finding()).isEqualTo(Finding.VM_NO_LEASE);
    }

    @Test
    void aBmcWhosePowerOffHitAnotherHostIsNotGreenBecauseItAnswers() {
        int host = hostOf(1);
        int other = host % 3 + 1;
        world.wired.put(World.host(host), World.host(other));
        world.wired.put(World.host(other), World.host(host));
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(5000)));
        world.at(host).managementCut = true;
        world.at(host).agent = false;
        world.until(10_000, () -> !world.at(other).power);
        world.until(2000, () -> world.state.alarms().containsKey("ALARM_POWER_OFF_HIT/host" + host));
        is(World.host(host), Topic.BMC, Mark.PROBLEM, Finding.BMC_DISTRUSTED);
    }

    @Test
    void aNetworkWithoutKnownUplinksIsNotGreenBesideOneWithASpare() {
        Host host = world.state.hosts().get(World.host(1));
        List<HostNetwork> networks =
                List.of(host.networks().getFirst(), new HostNetwork("storage", "vmbr1", List.of()));
        world.at(1).uplinkMembers = 2;
        world.run(2000);
        is(World.host(1), Topic.UPLINKS, Mark.OK, Finding.UPLINKS_SPARE);
        world.request(new Request.ChangeNetworks(List.of("net", "storage")));
        world.request(new Request.ChangeHost(new Host(
                host.id(),
                host.name(),
                host.managementAddress(),
                host.cpuCores(),
                host.memoryBytes(),
                host.bmc(),
                host.leaseSlot(),
                host.datastores(),
                networks,
                host.admin())));
        is(World.host(1), Topic.UPLINKS, Mark.UNKNOWN, Finding.UPLINKS_UNKNOWN);
    }

    @Test
    void aSilentAgentTurnsItsLineAndItsVms() {
        int host = hostOf(1);
        world.at(host).agent = false;
        world.at(host).connected = false;
        world.feed(new Event.HostDisconnected(world.now(), World.host(host)));
        is(World.host(host), Topic.AGENT, Mark.PROBLEM, Finding.HOST_SILENT);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_HOST_SILENT);
    }

    @Test
    void aJudgementThatIsOvertakenIsNotShown() {
        Protection judged = protection(1);
        assertThat(ReadinessCheck.still(world.state, World.machine(1), judged).holds())
                .isTrue();
        assertThat(ReadinessCheck.still(world.state, World.machine(1), null).finding())
                .isEqualTo(Finding.VM_UNKNOWN);
        world.feed(new Event.HostDisconnected(world.now(), World.host(hostOf(1))));
        assertThat(ReadinessCheck.still(world.state, World.machine(1), judged).finding())
                .isEqualTo(Finding.VM_HOST_SILENT);
    }

    @Test
    void aLeaseThatNobodyElseReadsIsAProblem() {
        world.at(2).storageCut = true;
        world.at(3).storageCut = true;
        world.run(6000);
        is(World.host(1), Topic.LEASE, Mark.PROBLEM, Finding.LEASE_UNREAD);
        is(World.host(2), Topic.LEASE, Mark.PROBLEM, Finding.LEASE_MISSING);
    }

    @Test
    void withoutRoomElsewhereTheVmsOfAHostAreNotProtected() {
        int host = hostOf(1);
        for (int number = 1; number <= 3; number++) {
            if (number != host) {
                world.request(new Request.SetAdminState(World.host(number), AdminState.DISABLED));
            }
        }
        is(World.host(host), Topic.ROOM, Mark.PROBLEM, Finding.ROOM_MISSING);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_NO_ROOM);
        assertThat(protection(1).finding().english(protection(1).arguments())).contains("no healthy host");
    }

    @Test
    void nobodyBringsBackWhatRunsBesideTheOnlyManager() {
        pair = null;
        nodes = Set.of(World.host(hostOf(1)));
        is(null, Topic.MANAGEMENT, Mark.WARNING, Finding.ONE_NODE);
        is(World.host(hostOf(1)), Topic.ROOM, Mark.PROBLEM, Finding.ONLY_NODE_HERE);
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_ON_ONLY_NODE);
    }

    @Test
    void aPauseOfHaProtectsNothing() {
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withHaMode(HaMode.FREEZE)));
        is(null, Topic.HA, Mark.PROBLEM, Finding.HA_PAUSED);
        assertThat(look().vms().values()).noneMatch(Protection::holds);
    }

    @Test
    void aVmThatIsNeverRestartedIsNotProtected() {
        world.request(new Request.ChangeVm(world.state.vms().get(World.vm(1)).withPriority(RestartPriority.NEVER)));
        assertThat(protection(1).finding()).isEqualTo(Finding.VM_NEVER_RESTARTED);
        assertThat(protection(2).holds()).isTrue();
    }

    @Test
    void everyFindingIsOneSentenceInEachLanguageWithTheSameArguments() {
        List<String> arguments = List.of("a0", "a1", "a2", "a3");
        for (Finding finding : Finding.values()) {
            String english = finding.english(arguments);
            String chinese = finding.chinese(arguments);
            assertThat(english + chinese).as(finding.name()).doesNotContain("{", "?");
            assertThat(chinese).matches("(?s).*[\\u4e00-\\u9fff].*");
            for (String argument : arguments) {
                assertThat(chinese.contains(argument)).as(finding.name()).isEqualTo(english.contains(argument));
            }
        }
    }
}
