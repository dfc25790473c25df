package io.holdfast.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.GroupStart;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryRulesTest {
    private static final Vm WEB = vm("web", "office", "52:54:00:00:00:01");

    private static Vm vm(String name, String network, String mac) {
        return BackupHistoryTest.vm(name, name).withNics(List.of(new Nic(network, mac)));
    }

    private static RecoveryPlan plan(String drillNetwork) {
        return new RecoveryPlan(
                "shop",
                "nas",
                List.of(List.of("db", "lost"), List.of("web")),
                "",
                Map.of("office", "annex"),
                Map.of(),
                drillNetwork,
                60,
                48,
                Map.of());
    }

    private static RecoveryRules rules(String drillNetwork, Vm... living) {
        return new RecoveryRules(plan(drillNetwork), List.of(living));
    }

    @Test
    void groupsStartInTheOrderOfThePlanWithoutWhatWasNotRestored() {
        assertThat(rules("").startOrder(Map.of("web", new VmId("1"), "db", new VmId("2"))))
                .containsExactly(List.of(new VmId("2")), List.of(new VmId("1")));
    }

    @Test
    void anAddressIsTakenInWhateverNetwork() {
        Vm twin = vm("twin", "other", "52:54:00:00:00:01");
        Vm neighbour = vm("neighbour", "office", "52:54:00:00:00:02");
        assertThat(rules("", neighbour, twin).addressOwner(WEB)).contains(twin);
        assertThat(rules("", neighbour).addressOwner(WEB)).isEmpty();
    }

    @Test
    void aDrillsNetworkIsUsedByNobodyAtEitherSite() {
        assertThat(rules("sandbox").isolates(WEB)).isTrue();
        assertThat(rules("office").isolates(WEB)).isFalse();
        assertThat(rules("annex").isolates(WEB)).isFalse();
        assertThat(rules("sandbox", vm("other", "sandbox", "52:54:00:00:00:02")).isolates(WEB))
                .isFalse();
    }

    @Test
    void theNetworksOfTheRealRunMustExist() {
        assertThat(rules("sandbox").lackingNetwork(WEB, List.of("office", "sandbox")))
                .contains("annex");
        assertThat(rules("sandbox").lackingNetwork(WEB, List.of("annex"))).isEmpty();
    }

    @Test
    void theSiteOfTheOriginalIsNoSecondSite() {
        BackupHistory.Backup backup = new BackupHistory.Backup("b", "web", "web", 1, true, false);
        List<PlanEntry> entries = List.of(new PlanEntry("web", List.of(backup)));
        assertThat(rules("", WEB).original(entries)).contains(backup);
        assertThat(rules("").original(entries)).isEmpty();
    }

    @Test
    void aSilentGuestFailsADrillButHoldsUpNoRealRun() {
        assertThat(RecoveryRules.groups(plan(""))).isEqualTo(new GroupStart(300_000, 60_000, 0));
        assertThat(RecoveryRules.fails(GroupStart.Stand.SILENT, true)).isTrue();
        assertThat(RecoveryRules.fails(GroupStart.Stand.SILENT, false)).isFalse();
        assertThat(RecoveryRules.fails(GroupStart.Stand.NOT_STARTED, false)).isTrue();
    }
}
