package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.Balancing;
import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.stretch.VoteSites;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Hosts 1 to 4 stand at site a, and hosts 5 and 6 at site b. */
class StretchedClusterTest {
    private final World world = World.withDefaults(6, 0, PatienceTest.CEPH);

    @BeforeEach
    void sites() {
        for (int host = 1; host <= 6; host++) {
            assertThat(moveHost(host, host <= 4 ? "a" : "b")).isNull();
        }
    }

    private @Nullable Rejected moveHost(int host, String site) {
        return world.request(
                new Request.ChangeHost(world.state.hosts().get(World.host(host)).withSite(site)));
    }

    private static List<VmId> vms(int... numbers) {
        return IntStream.of(numbers).mapToObj(World::vm).toList();
    }

    private @Nullable Rejected at(String site, boolean strict, int... vms) {
        return world.request(new Request.PutRule(new Rule.VmHost(
                new RuleId("home"), strict, vms(vms), List.of(), List.of(new Rule.SitePriority(site, 0)))));
    }

    private @Nullable Rejected apart(String name, boolean strict, int... vms) {
        return world.request(new Request.PutRule(new Rule.Apart(new RuleId(name), strict, vms(vms), true, List.of())));
    }

    /** The site of each VM; a dash for one that does not run. */
    private String where() {
        return world.state.vms().keySet().stream()
                .map(vm -> world.runningOn(vm) instanceof HostId host
                        ? world.state.hosts().get(host).site()
                        : "-")
                .collect(Collectors.joining());
    }

    private void power(boolean on, int first, int last) {
        for (FakeHost host : PatienceTest.hosts(world, first, last)) {
            host.bmcDead = !on;
            if (on) {
                host.powerOn(world.nanos);
            } else {
                host.powerOff();
            }
        }
    }

    private void large(int count, long gibibytes) {
        for (int number = 1; number <= count; number++) {
            Vm vm = World.machine(number);
            world.request(new Request.AddVm(new Vm(
                    vm.id(),
                    vm.name(),
                    1,
                    gibibytes << 30,
                    vm.disks(),
                    vm.nics(),
                    vm.boot(),
                    vm.requested(),
                    vm.priority(),
                    -1,
                    vm.ha())));
        }
        world.run(3000);
    }

    private static ManagerFacts votes(String... sites) {
        return new ManagerFacts(
                "test",
                new ManagerFacts.Pair(true, true),
                Set.of(),
                null,
                null,
                null,
                Map.of(),
                new VoteSites(Stream.of(sites)
                        .map(site -> new VoteSites.Vote("node", site))
                        .toList()));
    }

    private List<Finding> check(Topic topic, String... sites) {
        return ReadinessCheck.of(world.state, world.now(), votes(sites)).checks().stream()
                .filter(line -> line.topic() == topic)
                .map(Check::finding)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"4,5000,8000", "3,30000,33000"})
    void onlyTheLossOfAWholeSiteExplainsThePauseOfTheStorage(int lost, long least, long most) {
        world.withVms(6);
        power(false, 1, lost);
        world.hosts.values().forEach(host -> host.storageCut = true);
        world.run(15_000);
        world.hosts.values().forEach(host -> host.storageCut = false);

        assertThat(world.until(60_000, () -> !where().contains("-"))).isBetween(least, most);
    }

    @Test
    void sitesThatComeBackOneAfterTheOtherLoseNoGuest() {
        world.withVms(6);
        PatienceTest.cut(true, PatienceTest.hosts(world, 1, 4));
        PatienceTest.pause(world, 20_000, PatienceTest.hosts(world, 5, 6));
        world.run(25_000);
        PatienceTest.cut(false, PatienceTest.hosts(world, 1, 4));

        PatienceTest.unharmed(world);
    }

    @Test
    void peersAtBothSitesProbeASuspect() {
        power(false, 1, 1);
        world.run(2000);

        assertThat(world.sent(Command.ProbePeer.class))
                .extracting(Command.ProbePeer::host)
                .containsOnly(World.host(2), World.host(3), World.host(4), World.host(5));
    }

    @Test
    void aRuleFollowsTheHostsOfItsSite() {
        world.withVms(1);
        assertThat(at("c", true, 1).message()).isEqualTo(Refusal.REJECT_NO_HOST_AT_SITE);
        assertThat(at("b", true, 1)).isNull();
        assertThat(moveHost(5, "a")).isNull();
        assertThat(moveHost(6, "a").message()).isEqualTo(Refusal.REJECT_HOST_FOR_RULES);
        assertThat(moveHost(3, "b")).isNull();
        assertThat(moveHost(6, "a")).isNull();
        world.run(15_000);

        assertThat(world.runningOn(World.vm(1))).isEqualTo(World.host(3));
        assertThat(moveHost(6, "b")).isNull();
        assertThat(world.request(new Request.RemoveHost(World.host(6)))).isNull();
    }

    @Test
    void aStrictRuleKeepsVmsAtDifferentSitesEvenIfOneStaysDown() {
        world.withVms(2);
        assertThat(apart("r", true, 1, 2)).isNull();
        world.run(10_000);
        assertThat(where()).isEqualTo("ab");

        world.request(new Request.SetAdminState(world.runningOn(World.vm(1)), AdminState.DISABLED));
        power(false, 5, 5);
        world.run(12_000);
        assertThat(where()).isEqualTo("ab");
        assertThat(check(Topic.RESERVE)).containsExactly(Finding.RESERVE_BROKEN);
        world.at(6).powerOff();
        world.run(20_000);
        assertThat(where()).isEqualTo("a-");
    }

    @Test
    void rulesThatNeedAThirdSiteAreRefused() {
        world.withVms(3);
        assertThat(apart("all", true, 1, 2, 3)).isNotNull();
        assertThat(apart("r", true, 1, 2)).isNull();
        assertThat(apart("s", true, 2, 3)).isNull();
        assertThat(apart("t", true, 1, 3).arguments()).containsExactly("r, s, t");
        assertThat(at("a", true, 1, 2)).isNotNull();
        assertThat(at("b", true, 1, 3)).isNull();
    }

    @Test
    void vmsComeHomeAndSpreadOnlyWhenTheStorageIsWholeAlsoUnderANewLeader() {
        power(false, 5, 6);
        world.run(20_000);
        world.withVms(4);
        at("b", false, 1, 2);
        apart("r", false, 3, 4);
        world.feed(new Event.PoolRead(world.now(), FakeHost.STORE, true));
        power(true, 5, 6);
        world.run(75_000);
        world.restartManager();
        world.run(5000);
        assertThat(where()).isEqualTo("aaaa");

        world.feed(new Event.PoolRead(world.now(), FakeHost.STORE, false));
        world.run(30_000);
        assertThat(where()).isEqualTo("bbba");
        assertThat(world.runningOn(World.vm(1))).isNotEqualTo(world.runningOn(World.vm(2)));
        assertThat(world.sent(Command.MigrateVm.class)).hasSize(3);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void vmsThatStayTogetherAndPreferDifferentSitesDoNotCommute() {
        world.withVms(2);
        world.request(new Request.PutRule(new Rule.Together(new RuleId("t"), true, vms(1, 2))));
        world.run(5000);
        at("a", false, 1);
        world.request(new Request.PutRule(
                new Rule.VmHost(new RuleId("b"), false, vms(2), List.of(), List.of(new Rule.SitePriority("b", 0)))));
        world.feed(new Event.PoolRead(world.now(), FakeHost.STORE, true));
        world.feed(new Event.PoolRead(world.now(), FakeHost.STORE, false));
        world.run(15_000);

        assertThat(world.sent(Command.MigrateVm.class)).hasSize(1);
    }

    @Test
    void balancingStaysWithinASite() {
        IntStream.rangeClosed(1, 5)
                .forEach(host -> world.request(new Request.SetAdminState(World.host(host), AdminState.DISABLED)));
        large(4, 6);
        IntStream.rangeClosed(1, 5)
                .forEach(host -> world.request(new Request.SetAdminState(World.host(host), AdminState.ENABLED)));

        assertThat(new Balancing(world.state, world.now(), List.of())
                        .recommend()
                        .moves())
                .extracting(move -> move.to().host())
                .containsOnly(World.host(5));
    }

    @Test
    void theReserveCountsTheLossOfASite() {
        large(3, 20);
        assertThat(check(Topic.RESERVE)).containsExactly(Finding.RESERVE_HOLDS);
        world.request(new Request.ChangeSettings(world.state
                .cluster()
                .settings()
                .withReserve(new ReservePolicy(0, false, true, ReservePolicy.Admission.WARN))));
        assertThat(check(Topic.RESERVE)).containsExactly(Finding.RESERVE_BROKEN);
        moveHost(4, "");
        assertThat(check(Topic.RESERVE)).containsExactly(Finding.HOST_SITE_UNKNOWN);
        moveHost(4, "b");
        assertThat(check(Topic.RESERVE)).containsExactly(Finding.RESERVE_HOLDS);
    }

    @Test
    void theCheckIsRedWhileOneSiteHasHalfOfTheVotes() {
        assertThat(check(Topic.STRETCH, "a", "b", "c")).containsExactly(Finding.VOTES_SPREAD);
        assertThat(check(Topic.STRETCH, "a", "a", "b", "b", "c")).containsExactly(Finding.VOTES_SPREAD);
        assertThat(check(Topic.STRETCH, "a", "b", "b")).containsExactly(Finding.VOTES_SHARE_SITE);
        assertThat(check(Topic.STRETCH, "a", "b")).containsExactly(Finding.VOTES_SHARE_SITE);
        assertThat(check(Topic.STRETCH, "a", "b", "")).containsExactly(Finding.VOTE_SITE_UNKNOWN);
        moveHost(5, "a");
        moveHost(6, "a");
        assertThat(check(Topic.STRETCH, "a", "a", "a")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"POWER", "LINK"})
    void aPlayedSiteTakesItsVotesAlong(Outage.Plane plane) {
        world.withVms(6);
        Outage outage = new Outage(List.of(World.host(5), World.host(6)), plane, List.of(), false, false, false, "b");

        Prediction spread = new WhatIf(world.state, world.now(), votes("b", "a", "c")).play(outage);
        assertThat(spread.vms()).hasSize(2).allMatch(vm -> vm.to() != null);
        assertThat(spread.timeline()).anyMatch(line -> line.message() == Message.PLAYED_TAKEOVER);
        assertThat(new WhatIf(world.state, world.now(), votes("a", "b", "b"))
                        .play(outage)
                        .vms())
                .hasSize(2)
                .allMatch(vm -> vm.to() == null);
    }
}
