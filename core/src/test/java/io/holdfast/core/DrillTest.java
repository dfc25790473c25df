package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.DrillPlan;
import io.holdfast.core.decision.request.DrillRequests;
import io.holdfast.core.drill.Drill;
import io.holdfast.core.drill.DrillReview;
import io.holdfast.core.drill.DrillSchedule;
import io.holdfast.core.drill.DrillTarget;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A drill strikes only what has agreed, and proves nothing by itself. The world checks for two writers. */
class DrillTest {
    private static final String GUID = "a123456789abcdefa123456789abcd01";
    private World world = agreed(3);

    private static World agreed(int hosts) {
        World world = new World(hosts);
        world.at(1).powerOff();
        world.run(30_000);
        world.request(new Request.EnrolHost(World.host(1)));
        world.at(1).machine = GUID;
        world.at(1).powerOn(world.nanos);
        world.run(30_000);
        world.withVms(2 * hosts);
        world.on(1).forEach(vm -> tag(world, vm, DrillRequests.CONSENT));
        return world;
    }

    private static void tag(World world, VmId vm, String... tags) {
        assertThat(world.request(new Request.ChangeVm(world.state.vms().get(vm).described(List.of(tags), ""))))
                .isNull();
    }

    private DrillPlan plan(DrillTarget.Kind kind, String id, String guid) {
        var bmc = new ManagerFacts.OfHost(
                new ManagerFacts.PowerAnswer(PowerState.ON, "", world.now().wallMillis()), null, null, null);
        var facts = new ManagerFacts(
                "test", new ManagerFacts.Pair(true, true), Set.of(), null, null, null, Map.of(World.host(1), bmc));
        return new DrillPlan(
                world.state,
                world.now(),
                facts,
                new DrillTarget(world.state.cluster().id(), kind, id, id),
                guid);
    }

    private DrillPlan ofHost(String guid) {
        return plan(DrillTarget.Kind.HOST, World.host(1).value(), guid);
    }

    private Drill begin(DrillPlan plan) {
        assertThat(plan.refusal()).isNull();
        plan.requests().forEach(request -> assertThat(world.request(request)).isNull());
        return plan.report("d", "tester", world.now().wallMillis(), "node-1");
    }

    private DrillReview review(Drill drill, long laterMillis) {
        return new DrillReview(drill, world.state, List.of(), world.now().wallMillis() + laterMillis);
    }

    private static void refused(Rejected rejected, Phrase why) {
        assertThat(String.valueOf(rejected)).contains(why.name());
    }

    @Test
    void theVmsOfAHostComeBackWhereExpectedAndAHostThatStaysOffFails() {
        Drill drill = begin(ofHost(GUID));
        assertThat(review(drill, 0).powerOnDue()).isFalse();
        world.run(20_000);
        assertThat(drill.expected())
                .hasSize(2)
                .allSatisfy(vm -> assertThat(world.state
                                .hosts()
                                .get(world.runningOn(vm.vm()))
                                .name())
                        .isEqualTo(vm.to()));
        assertThat(review(drill, 0).powerOnDue()).isTrue();
        assertThat(review(drill, 0).end()).isEmpty();
        assertThat(review(drill, DrillReview.LIMIT_MILLIS)
                        .end()
                        .orElseThrow()
                        .outcome()
                        .result())
                .isEqualTo(Drill.Result.FAILED);
    }

    @Test
    void aLostPowerOffStartsNothingAndIsNotRepeated() {
        world.lost = command -> command instanceof Command.PowerOff;
        Drill drill = begin(ofHost(GUID));
        world.run(1000);
        world.lost = command -> false;
        world.restartManager();
        world.run(30_000);
        assertThat(world.on(1)).hasSize(2);
        assertThat(review(drill, DrillReview.ACT_MILLIS).end().toString()).contains("FAILED", "DRILL_POWER_STAYED");
    }

    @Test
    void aVmRestartsElsewhereOnceAndOnlyAfterItsEnd() {
        VmId vm = world.on(1).getFirst();
        DrillPlan plan = plan(DrillTarget.Kind.VM, vm.value(), "");
        world.lost = command -> command instanceof Command.StopVm;
        begin(plan);
        world.run(30_000);
        assertThat(world.state.placements().get(vm).run()).isEqualTo(1);
        world.lost = command -> false;
        world.restartManager();
        world.run(90_000);
        assertThat(world.runningOn(vm)).isNotNull().isNotEqualTo(World.host(1));
        assertThat(world.state.placements().get(vm).run()).isEqualTo(2);
        refused(world.request(plan.requests().getFirst()), Phrase.DRILL_NOTHING_RUNS);
    }

    @Test
    void consentCountsAtTheInstantOfTheAct() {
        DrillPlan plan = ofHost(GUID);
        tag(world, world.on(1).getLast());
        assertThat(plan.stillHolds(world.state)).isFalse();
        refused(world.request(plan.requests().getFirst()), Phrase.DRILL_NO_CONSENT);
        refused(world.request(new Request.DrillVm(world.on(1).getLast(), 1)), Phrase.DRILL_NO_CONSENT);
    }

    @Test
    void aDependentVmMustAgreeToo() {
        world.request(new Request.PutRule(
                new Rule.DependsOn(new RuleId("after"), world.on(2).getFirst(), world.on(1))));
        refused(ofHost(GUID).refusal(), Phrase.DRILL_NO_CONSENT);
    }

    @Test
    void aDoubtfulBmcASickClusterAndAThinReserveRefuse() {
        refused(ofHost("").refusal(), Phrase.DRILL_BMC);
        refused(ofHost(GUID.replace("01", "02")).refusal(), Phrase.DRILL_BMC);
        world.at(3).managementCut = true;
        world.run(5000);
        refused(ofHost(GUID).refusal(), Phrase.DRILL_HOST_UNWELL);
        world = agreed(2);
        refused(ofHost(GUID).refusal(), Phrase.DRILL_RESERVE);
    }

    @Test
    void aSwitchOverPassesOnlyWithTheOtherNode() {
        Drill drill = begin(plan(DrillTarget.Kind.MANAGEMENT, "", ""));
        assertThat(review(drill, 0).endOfSwitchOver("node-1", -1)).isEmpty();
        assertThat(review(drill, 0).endOfSwitchOver("node-2", 9000).toString()).contains("PASSED", "DRILL_SLOWER");
        assertThat(review(drill, DrillReview.ACT_MILLIS)
                        .endOfSwitchOver("node-1", -1)
                        .toString())
                .contains("FAILED");
    }

    @Test
    void aLateScheduleIsLeftOutAndDoesNotCatchUp() {
        var daily = new DrillSchedule(
                "s", new DrillTarget(world.state.cluster().id(), DrillTarget.Kind.VM, "v", "v"), "tester", 1000, 1);
        assertThat(daily.missed(60_000)).isNull();
        assertThat(daily.missed(3_600_000)).isNotNull();
        assertThat(daily.after(200_000_000).nextWallMillis()).isEqualTo(1000 + 3 * 86_400_000L);
    }
}
