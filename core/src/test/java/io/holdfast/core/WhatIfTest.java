package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.policy.Action;
import io.holdfast.core.policy.PolicyRows;
import io.holdfast.core.policy.PolicyTable;
import io.holdfast.core.readiness.Evacuation;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each outage is played first, and then happens. */
class WhatIfTest {
    private final World world = new World(3).withVms(6);
    private ManagerFacts.@Nullable Pair pair = new ManagerFacts.Pair(true, true);
    private Set<HostId> nodes = Set.of();

    private WhatIf whatIf() {
        var bmc = new ManagerFacts.OfHost(
                new ManagerFacts.PowerAnswer(PowerState.ON, "", world.now().wallMillis()), null, null, null);
        return new WhatIf(
                world.state,
                world.now(),
                new ManagerFacts("test", pair, nodes, null, null, null, Map.of(World.host(1), bmc)));
    }

    private static Outage ofHost1(Outage.Plane plane, boolean bmcSurvives, boolean leader) {
        return new Outage(List.of(World.host(1)), plane, "", bmcSurvives, leader);
    }

    private void comesTrue(Prediction prediction, Runnable failure) {
        assertThat(prediction.complete()).isTrue();
        assertThat(prediction.vms())
                .extracting(Prediction.OfVm::vm)
                .isNotEmpty()
                .isEqualTo(world.on(1));
        failure.run();
        long millis = world.until(
                60_000, () -> prediction.vms().stream().allMatch(vm -> vm.to().equals(world.runningOn(vm.vm()))));
        assertThat(prediction.vms())
                .allSatisfy(vm -> assertThat(vm.downMillis()).isBetween(millis - 2000, millis + 2000));
    }

    @Test
    void aPowerCutWaitsForTheLease() {
        comesTrue(whatIf().play(ofHost1(Outage.Plane.POWER, false, false)), () -> {
            world.at(1).bmcDead = true;
            world.at(1).powerOff();
        });
    }

    @Test
    void aBmcThatSurvivesIsFaster() {
        comesTrue(whatIf().play(ofHost1(Outage.Plane.POWER, true, false)), world.at(1)::powerOff);
    }

    @Test
    void aHostWithoutStorageKillsItsVms() {
        comesTrue(whatIf().play(ofHost1(Outage.Plane.STORAGE, false, false)), () -> world.at(1).storageCut = true);
    }

    @Test
    void aHostWithoutUplinksHandsItsVmsOver() {
        comesTrue(whatIf().play(ofHost1(Outage.Plane.BUSINESS, false, false)), () -> world.at(1).uplinkDown = true);
    }

    @Test
    void guestsThatOnlyLoseTheirNetworkRunOn() {
        List<HostId> all = List.of(World.host(1), World.host(2), World.host(3));
        assertThat(whatIf().play(new Outage(all, Outage.Plane.BUSINESS, "", false, false))
                        .vms())
                .hasSize(6)
                .allMatch(vm -> vm.runsOn() && String.valueOf(vm.why()).contains("PLAYED_RUNS_CUT_OFF"));
        assertThat(whatIf().play(new Outage(all, Outage.Plane.STORAGE, "", false, false))
                        .vms())
                .hasSize(6)
                .noneMatch(vm -> vm.runsOn() || String.valueOf(vm.why()).contains("PLAYED_LEFT_ALONE"));
    }

    /** With the defaults, guests outlive their storage, so no recovery begins that could give a reason. */
    @Test
    void guestsThatLoseTheirDatastoreOnAllHostsWaitForIt() {
        World usual = World.withDefaults(3, 3);
        ManagerFacts facts = new ManagerFacts("test", pair, nodes, null, null, null, Map.of());
        List<HostId> all = List.of(World.host(1), World.host(2), World.host(3));

        Prediction prediction = new WhatIf(usual.state, usual.now(), facts)
                .play(new Outage(all, Outage.Plane.STORAGE, "", false, false));

        assertThat(prediction.vms())
                .hasSize(3)
                .allMatch(vm -> String.valueOf(vm.why()).contains("PLAYED_AWAITS_DATASTORE, arguments=[store]"));
    }

    @Test
    void maintenanceIsForeseenToWaitForAVmThatARuleTies() {
        List<VmId> guests = world.on(1);
        world.request(new Request.PutRule(new Rule.VmHost(
                new RuleId("licence"), true, guests.subList(0, 1), List.of(new Rule.HostPriority(World.host(1), 0)))));
        Request maintenance = new Request.SetAdminState(World.host(1), AdminState.MAINTENANCE);
        WhatIf play = whatIf();
        assertThat(play.change("tester", maintenance)).isNull();

        List<Evacuation.OfVm> vms = play.evacuate(List.of(World.host(1))).vms();

        assertThat(vms)
                .extracting(Evacuation.OfVm::fate)
                .containsExactly(Evacuation.Fate.BLOCKS, Evacuation.Fate.MIGRATE);
        assertThat(String.valueOf(vms.getFirst().why())).contains("licence");
        world.request(maintenance);
        world.run(30_000);
        assertThat(world.on(1)).containsExactly(guests.getFirst());
    }

    @Test
    void aLostManagementNetworkCostsNoVmUntilThePolicySaysSo() {
        Outage outage = ofHost1(Outage.Plane.MANAGEMENT, false, false);
        assertThat(whatIf().play(outage).vms()).isEmpty();
        ClusterSettings settings = world.state.cluster().settings();
        Request change = new Request.ChangeSettings(settings.withPolicy(settings.policy()
                .with(new PolicyRows(
                        new TreeMap<>(Map.of(PolicyTable.index(true, false, false), Action.STOP_AND_RESTART))))));
        WhatIf play = whatIf();
        assertThat(play.change("tester", change)).isNull();
        assertThat(play.play(outage).vms()).hasSize(2).allMatch(vm -> vm.to() != null);
    }

    @Test
    void onlyAStandbyWithAQuorumTakesOver() {
        Outage outage = ofHost1(Outage.Plane.POWER, true, true);
        assertThat(whatIf().play(outage).vms()).hasSize(2).allMatch(vm -> vm.to() != null && vm.downMillis() > 3000);
        pair = new ManagerFacts.Pair(true, false);
        assertThat(whatIf().play(outage).vms()).hasSize(2).allMatch(vm -> vm.to() == null);
    }

    @Test
    void aLeaderGoesOnWithoutItsStandbyOnlyWithTheArbiter() {
        Outage standby = new Outage(List.of(World.host(1)), Outage.Plane.POWER, List.of(), true, false, true);
        Prediction played = whatIf().play(standby);
        assertThat(played.timeline().getFirst().message()).isEqualTo(Message.PLAYED_WITHOUT_STANDBY);
        assertThat(played.vms()).hasSize(2).allMatch(vm -> vm.to() != null);
        Outage both = new Outage(standby.hosts(), Outage.Plane.POWER, List.of(), true, true, true);
        assertThat(whatIf().play(both).vms()).hasSize(2).allMatch(vm -> vm.to() == null);
        pair = new ManagerFacts.Pair(true, false);
        assertThat(whatIf().play(standby).vms()).hasSize(2).allMatch(vm -> vm.to() == null);
    }

    @Test
    void aHostBehindADeadSwitchLosesItsVmsWithItsLease() {
        Outage outage = ofHost1(Outage.Plane.NETWORKS, false, false);
        assertThat(whatIf().play(outage).vms()).hasSize(2).allMatch(vm -> vm.to() != null && vm.downMillis() > 10_000);
        pair = null;
        nodes = Set.of(World.host(1));
        assertThat(whatIf().play(outage).vms()).hasSize(2).allMatch(vm -> vm.to() == null);
    }

    @Test
    void theOnlyManagerDiesWithItsHost() {
        pair = null;
        nodes = Set.of(World.host(1));
        assertThat(whatIf().play(ofHost1(Outage.Plane.POWER, true, false)).vms())
                .hasSize(2)
                .allMatch(vm -> vm.why().message() == Message.PLAYED_NO_MANAGER);
    }

    @Test
    void aHostThatDiedEarlierStaysDead() {
        world.at(3).powerOff();
        world.until(
                30_000,
                () -> world.state.liveOn(World.host(3)).isEmpty()
                        && world.state.recoveries().isEmpty());
        comesTrue(whatIf().play(ofHost1(Outage.Plane.POWER, true, false)), world.at(1)::powerOff);
    }

    @Test
    void aNewRuleShowsItsMovesAndWhatItDoesToTheReserve() {
        WhatIf play = whatIf();
        play.change(
                "tester",
                new Request.PutRule(new Rule.Apart(
                        new RuleId("r"),
                        true,
                        List.of(
                                world.on(1).getFirst(),
                                world.on(1).getLast(),
                                world.on(2).getFirst()))));
        Prediction prediction = play.play(new Outage(List.of(), Outage.Plane.POWER, "", false, false));
        assertThat(prediction.vms())
                .singleElement()
                .matches(vm -> World.host(3).equals(vm.to()) && vm.downMillis() < 1000);
        assertThat(prediction.reserve().finding()).isEqualTo(Finding.RESERVE_BROKEN);
    }
}
