package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.availability.ServiceMeter;
import io.holdfast.core.decision.readiness.RecoveryTimes;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.TapStatus;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Outlook;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Services: outages until the probe answers, start order, resets, and the predicted recovery time. */
class ServiceTest {
    private static final Probe TCP = new Probe(Probe.Kind.TCP, 5432, "", List.of(), Probe.From.HOST, 2000);
    private static final long BOOT_MILLIS = 12_000;
    private static final ManagerFacts FACTS = new ManagerFacts("test", null, Set.of(), null, null, null, Map.of());

    private final World world = World.withDefaults(4, 4);
    /** What these VMs answer instead of the usual. */
    private final Map<VmId, Probe.Result> answers = new HashMap<>();

    private final Map<RunKey, Long> startedNanos = new HashMap<>();

    ServiceTest() {
        world.state.placements().values().forEach(run -> startedNanos.put(RunKey.of(run), Long.MIN_VALUE / 2));
        probe();
    }

    /** Twice a second, each guest that runs. It answers when it has booted. */
    private void probe() {
        for (Service service : world.state.services().values()) {
            for (Service.Member member : service.members()) {
                if (world.runningOn(member.vm()) != null) {
                    Placement run = requireNonNull(world.state.placements().get(member.vm()));
                    boolean booted = world.nanos - startedNanos.computeIfAbsent(RunKey.of(run), _ -> world.nanos)
                            >= BOOT_MILLIS * World.MILLI;
                    Probe.Result result =
                            answers.getOrDefault(member.vm(), booted ? Probe.Result.ANSWERS : Probe.Result.FAILS);
                    world.feed(new Event.GuestProbed(
                            world.now(), service.name(), member.vm(), run.servingRun(), result, "refused"));
                }
            }
        }
        world.inTruth(500, this::probe);
    }

    private static Service service(String name, Service.Needs needs, int recoveryMillis, int resetMillis, int... vms) {
        List<Service.Member> members = IntStream.of(vms)
                .mapToObj(vm -> new Service.Member(World.vm(vm), "", List.of()))
                .toList();
        return new Service(name, members, TCP, needs, recoveryMillis, resetMillis, Service.Status.definedAt(0));
    }

    private void put(Service service) {
        assertThat(world.request(new Request.PutService(service))).isNull();
        world.run(1000);
    }

    private Service stored() {
        return requireNonNull(world.database.stored.services().get("pay"));
    }

    private FakeHost hostOf(int vm) {
        return requireNonNull(world.hosts.get(world.runningOn(World.vm(vm))));
    }

    private List<TimelineEntry> lines(Message message) {
        return world.database.timeline.stream()
                .filter(line -> line.message() == message)
                .toList();
    }

    private void restart(int vm) {
        assertThat(world.request(new Request.FenceVm(World.vm(vm), 0, true, false)))
                .isNull();
        world.run(BOOT_MILLIS + 2000);
    }

    private Outlook outlook() {
        return new RecoveryTimes(world.state, world.now(), FACTS).all().getFirst();
    }

    @Test
    void aFailoverIsMeasuredUntilTheServiceAnswersAlsoUnderANewLeader() {
        put(service("pay", Service.Needs.ALL, 10_000, 0, 1));
        hostOf(1).powerOff();
        world.run(5000);
        assertThat(world.state.failovers()).isEmpty();
        world.restartManager();

        world.until(15_000, () -> stored().status().stage() == Service.Stage.UP);

        TimelineEntry back = lines(Message.SERVICE_BACK_LATE).getFirst();
        assertThat(back.failover()).isEqualTo(world.database.failovers.firstKey());
        assertThat(Long.parseLong(back.arguments().get(1))).isBetween(BOOT_MILLIS, BOOT_MILLIS + 3000);
        ServiceMeter meter = new ServiceMeter();
        world.database.timeline.forEach(meter::read);
        ServiceMeter.Sum sum =
                meter.between(List.of(stored()), 0, world.now().wallMillis()).getFirst();
        assertThat(List.of(sum.outages(), sum.missed())).containsExactly(1, 1);
        assertThat(sum.downMillis()).isEqualTo(Long.parseLong(back.arguments().get(1)));
    }

    @Test
    void aServiceThatNeedsAnyVmHasNoOutageWhileOneAnswers() {
        put(service("pay", Service.Needs.ANY, 0, 0, 1, 2));
        hostOf(1).powerOff();
        world.run(20_000);

        assertThat(lines(Message.SERVICE_DOWN)).isEmpty();
    }

    @Test
    void aServiceThatHasNeverAnsweredHasNoAvailability() {
        answers.put(World.vm(1), Probe.Result.FAILS);
        put(service("pay", Service.Needs.ALL, 0, 0, 1));

        assertThat(new ServiceMeter().between(List.of(stored()), 0, world.now().wallMillis()))
                .isEmpty();
    }

    @Test
    void aStopOnPurposeIsNoOutage() {
        put(service("pay", Service.Needs.ALL, 5000, 0, 1));
        assertThat(world.request(new Request.StopVm(World.vm(1), true, 0))).isNull();
        world.run(200_000);

        assertThat(stored().status().stage()).isEqualTo(Service.Stage.OFF);
        assertThat(lines(Message.SERVICE_DOWN)).isEmpty();
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aServiceThatFailsOrCannotBeProbedIsAnAlarm() {
        put(service("pay", Service.Needs.ALL, 5000, 0, 1));
        answers.put(World.vm(1), Probe.Result.NOT_ASKED);
        world.until(33_000, () -> world.state.alarms().containsKey("ALARM_SERVICE_UNSEEN/pay"));
        assertThat(outlook().line().mark()).isEqualTo(Mark.UNKNOWN);

        answers.put(World.vm(1), Probe.Result.FAILS);
        world.run(7000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_SERVICE_DOWN/pay");

        answers.clear();
        world.run(1000);
        assertThat(world.state.alarms()).isEmpty();
    }

    private void secondWaitsForTheProbeOfTheFirst() {
        Vm first = requireNonNull(world.state.vms().get(World.vm(1)));
        assertThat(world.request(
                        new Request.ChangeVm(first.withHa(first.ha().withNextWhen(HaSettings.NextWhen.PROBE)))))
                .isNull();
        assertThat(world.request(new Request.PutRule(
                        new Rule.DependsOn(new RuleId("after"), World.vm(2), List.of(World.vm(1))))))
                .isNull();
    }

    @Test
    void theStartOrderWaitsForAProbe() {
        put(service("pay", Service.Needs.ALL, 0, 0, 1));
        secondWaitsForTheProbeOfTheFirst();
        List.of(1, 2).forEach(vm -> world.request(new Request.StopVm(World.vm(vm), true, 0)));
        world.run(1000);
        List.of(1, 2).forEach(vm -> world.request(new Request.StartVm(World.vm(vm))));

        assertThat(world.until(20_000, () -> world.runningOn(World.vm(2)) != null))
                .isBetween(BOOT_MILLIS, BOOT_MILLIS + 2000);
    }

    @Test
    void aGuestThatHasAnsweredIsResetThreeTimesAnHourAndOneThatNeverHasNotAtAll() {
        put(service("pay", Service.Needs.ALL, 0, 30_000, 1));
        for (int failure = 1; failure <= 4; failure++) {
            answers.put(World.vm(1), Probe.Result.FAILS);
            world.run(29_000);
            assertThat(world.placement(1).run()).isEqualTo(failure);
            world.run(100_000);
            assertThat(world.placement(1).run()).isEqualTo(Math.min(4, failure + 1));
            answers.clear();
            world.run(1000);
        }
        assertThat(lines(Message.VM_RESET_LIMIT)).hasSize(1);
    }

    @Test
    void noGuestIsResetWhileMostFailOrWhileWhatItNeedsIsDown() {
        put(service("pay", Service.Needs.ALL, 0, 30_000, 2, 3, 4));
        List.of(3, 4).forEach(vm -> answers.put(World.vm(vm), Probe.Result.FAILS));
        world.run(60_000);
        answers.clear();
        world.run(1000);
        secondWaitsForTheProbeOfTheFirst();
        assertThat(world.request(new Request.StopVm(World.vm(1), true, 0))).isNull();
        answers.put(World.vm(2), Probe.Result.FAILS);
        world.run(60_000);

        assertThat(lines(Message.VM_RESET_BY_PROBE)).isEmpty();
    }

    @Test
    void noGuestIsResetWhileItsTapIsOutOfItsBridge() {
        put(service("pay", Service.Needs.ALL, 0, 30_000, 1));
        TapStatus tap = new TapStatus(World.vm(1), "vnet0", "vmbr0", 0, TapStatus.Trouble.STUCK, "");
        Networking told = new Networking(List.of(), List.of(tap), "", List.of());
        world.told = (host, report) -> Told.networking(report, told);
        answers.put(World.vm(1), Probe.Result.FAILS);
        world.run(60_000);

        assertThat(lines(Message.VM_RESET_BY_PROBE)).isEmpty();
    }

    @Test
    void aGuestGetsItsWholeTimeWhenTheCauseOfItsFailureEnds() {
        put(service("pay", Service.Needs.ALL, 0, 30_000, 2, 3, 4));
        List.of(2, 3, 4).forEach(vm -> answers.put(World.vm(vm), Probe.Result.FAILS));
        world.run(60_000);

        List.of(3, 4).forEach(vm -> answers.remove(World.vm(vm)));
        world.run(29_000);
        assertThat(lines(Message.VM_RESET_BY_PROBE)).isEmpty();

        world.run(3000);
        assertThat(lines(Message.VM_RESET_BY_PROBE)).hasSize(1);
    }

    @Test
    void theRecoveryTimeIsPredictedFromAMeasuredStartAndARealLossAgrees() {
        put(service("pay", Service.Needs.ALL, 60_000, 0, 1));
        assertThat(outlook().line().finding()).isEqualTo(Finding.SERVICE_UNMEASURED);
        restart(1);
        Outlook predicted = outlook();
        assertThat(predicted.line().finding()).isEqualTo(Finding.SERVICE_IN_TIME);
        put(service("pay", Service.Needs.ALL, 15_000, 0, 1));
        assertThat(outlook().line().finding()).isEqualTo(Finding.SERVICE_LATE);
        assertThat(outlook().loss()).contains(hostOf(1).id.value());

        hostOf(1).bmcDead = true;
        hostOf(1).powerOff();
        long real = world.until(40_000, () -> !lines(Message.SERVICE_BACK_LATE).isEmpty());

        assertThat(predicted.millis()).isBetween(real - 1000, real + 2500);
    }

    @Test
    void aChangeThatWouldBreakTheRecoveryTimeIsNamed() {
        put(service("pay", Service.Needs.ALL, 60_000, 0, 1));
        restart(1);
        RecoveryTimes times = new RecoveryTimes(world.state, world.now(), FACTS);
        List<Rule.HostPriority> onlyHere = List.of(new Rule.HostPriority(hostOf(1).id, 0));

        assertThat(times.objection(
                        new Request.PutRule(new Rule.VmHost(new RuleId("pin"), true, List.of(World.vm(1)), onlyHere))))
                .isNotNull();
        assertThat(times.objection(
                        new Request.PutRule(new Rule.VmHost(new RuleId("pin"), false, List.of(World.vm(1)), onlyHere))))
                .isNull();
    }

    @Test
    void twoVmsInOneRackDoNotBearItsLoss() {
        put(service("pay", Service.Needs.ANY, 5000, 0, 1, 2));
        restart(1);
        restart(2);
        assertThat(outlook().millis()).isZero();
        for (int vm : List.of(1, 2)) {
            Host host = requireNonNull(world.state.hosts().get(hostOf(vm).id));
            assertThat(world.request(new Request.ChangeHost(host.withRack("a"))))
                    .isNull();
        }

        assertThat(outlook().line().mark()).isEqualTo(Mark.PROBLEM);
        assertThat(outlook().loss()).isEqualTo(Phrase.LOSS_OF_RACK.asArgument("a"));
    }

    @Test
    void aStandbyIsPredictedByItsMeasuredTakeOver() {
        answers.put(World.vm(2), Probe.Result.FAILS);
        put(service("pay", Service.Needs.ANY, 15_000, 0, 1, 2));
        assertThat(world.request(new Request.FenceVm(World.vm(1), 0, true, true)))
                .isNull();
        world.run(2000);
        answers.putAll(Map.of(World.vm(1), Probe.Result.FAILS, World.vm(2), Probe.Result.ANSWERS));
        world.run(1000);
        assertThat(stored().status().takeOverMillis()).isBetween(1900, 2600);
        assertThat(outlook().line().finding()).isEqualTo(Finding.SERVICE_UNMEASURED);

        assertThat(world.request(new Request.ReleaseVm(World.vm(1)))).isNull();
        assertThat(world.request(new Request.FenceVm(World.vm(2), 0, false, true)))
                .isNull();
        world.run(3000);

        assertThat(outlook().millis()).isBetween(10_000L, 13_000L);
    }

    @Test
    void aWrongServiceChangesNothingAndItsVmsCannotBeRemoved() {
        for (Service wrong : List.of(
                service("pay", Service.Needs.ALL, 0, 0),
                service("pay", Service.Needs.ALL, 0, 0, 1, 1),
                service("pay", Service.Needs.ALL, 0, 0, 9),
                service("p y", Service.Needs.ALL, 0, 0, 1),
                service("pay", Service.Needs.ALL, 0, 1000, 1),
                service("pay", Service.Needs.ALL, 0, 0, 1)
                        .with(new Service.Member(World.vm(1), "a\r\nb", List.of())))) {
            assertThat(world.request(new Request.PutService(wrong)))
                    .as("%s", wrong)
                    .isNotNull();
        }
        assertThat(world.state.services()).isEmpty();
        put(service("pay", Service.Needs.ALL, 0, 0, 1));
        assertThat(world.request(new Request.StopVm(World.vm(1), true, 0))).isNull();
        world.run(1000);

        assertThat(requireNonNull(world.request(new Request.RemoveVm(World.vm(1))))
                        .message())
                .isEqualTo(Refusal.REJECT_VM_IN_SERVICE);
    }
}
