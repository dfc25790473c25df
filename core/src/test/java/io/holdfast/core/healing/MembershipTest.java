package io.holdfast.core.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.healing.HealingRule.Job;
import io.holdfast.core.healing.HealingSight.Ended;
import io.holdfast.core.healing.HealingSight.Peer;
import io.holdfast.core.healing.Membership.Objection;
import io.holdfast.core.healing.Roster.Node;
import io.holdfast.core.healing.Roster.Spare;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** More than two nodes. Node nN has the address N. */
class MembershipTest {
    private Roster roster = Roster.EMPTY.after(60).with(spare("3")).with(spare("4"));
    private HealingRule rule = HealingRule.BEGIN;
    private String self = "1";
    private List<String> peers = List.of("2");
    private final Set<String> silent = new HashSet<>();
    private final Set<String> listening = new HashSet<>(Set.of("3", "4"));
    private long now;
    private @Nullable Job job;
    private @Nullable Ended ended;

    private static Spare spare(String address) {
        return new Spare("n" + address, address, null, "code", false);
    }

    private static Node node(String address) {
        return new Node("n" + address, address);
    }

    private HealingSight.Nodes nodes() {
        List<Peer> all = peers.stream()
                .map(address -> silent.contains(address)
                        ? new Peer("", address, false, false)
                        : new Peer("n" + address, address, true, true))
                .toList();
        return new HealingSight.Nodes(
                node(self), all, 2 + (int) all.stream().filter(Peer::serves).count(), false);
    }

    private HealingSight seen() {
        return new HealingSight(
                now,
                true,
                false,
                nodes(),
                "9",
                List.of(),
                listening,
                Map.of(),
                ended == null ? job : null,
                ended,
                Map.of());
    }

    private void pass(int seconds) {
        for (int look = 0; look < seconds; look++) {
            now += 1_000_000_000L;
            HealingRule.Outcome outcome = rule.step(roster, seen());
            rule = outcome.next();
            roster = Objects.requireNonNullElse(outcome.roster(), roster);
            ended = Objects.equals(job, outcome.job()) ? ended : null;
            job = outcome.job();
        }
    }

    private String doing() {
        return job == null ? "nothing" : job.kind() + " " + job.address();
    }

    private void ends(String problem) {
        Job done = Objects.requireNonNull(job);
        ended = new Ended(done, problem, "n" + done.address(), "code");
        pass(2);
    }

    private @Nullable Objection add(String name) {
        Membership.Result result = Membership.add(roster, rule, seen(), name);
        roster = result.roster();
        return result.objection();
    }

    private @Nullable Objection remove(String name) {
        Membership.Result result = Membership.remove(roster, seen(), name);
        roster = result.roster();
        return result.objection();
    }

    private void untilCopied() {
        assertThat(add("n3")).isNull();
        pass(1);
        ends("");
    }

    private void three() {
        untilCopied();
        peers = List.of("2", "3");
        pass(2);
    }

    @Test
    void anAddedNodeMayLeadOnlyWhenItHasItsCopyAndNobodyIsRetired() {
        assertThat(add("n3")).isNull();
        pass(600);
        assertThat(doing()).isEqualTo("COPY 3");
        assertThat(roster.nodes()).containsExactly(node("1"), node("2"));
        ends("");
        assertThat(roster.nodes()).containsExactly(node("1"), node("2"), node("3"));
        assertThat(roster.retired()).isEmpty();
        assertThat(doing()).isEqualTo("SWITCH 3");
        peers = List.of("2", "3");
        pass(2);
        assertThat(roster.replacement()).isNull();
        assertThat(roster.spares()).containsExactly(spare("4"));
    }

    @Test
    void aFailedCopyLeavesThePairAndTheSpareIsCleaned() {
        assertThat(add("n3")).isNull();
        pass(1);
        ends("no room");
        assertThat(roster.many()).isFalse();
        assertThat(doing()).isEqualTo("CLEAN 3");
    }

    @Test
    void anotherLeaderStartsTheNewNodeAndTheFormerOneFollows() {
        untilCopied();
        assertThat(Membership.toFollow(roster, nodes(), true)).isEmpty();
        assertThat(Membership.toFollow(roster, nodes(), false)).contains(roster.nodes());
        self = "2";
        peers = List.of("1");
        pass(5);
        assertThat(doing()).isEqualTo("SWITCH 3");
    }

    @Test
    void whatIsRefusedChangesNothing() {
        Roster before = roster;
        assertThat(add("n7")).isEqualTo(Objection.UNKNOWN);
        assertThat(remove("n2")).isEqualTo(Objection.LAST_TWO);
        listening.remove("4");
        assertThat(add("n4")).isEqualTo(Objection.SPARE_NOT_READY);
        silent.add("2");
        assertThat(add("n3")).isEqualTo(Objection.NODES_NOT_WELL);
        silent.clear();
        peers = List.of("2", "5", "6", "7");
        assertThat(add("n3")).isEqualTo(Objection.TOO_MANY);
        assertThat(roster).isEqualTo(before);
        peers = List.of("2");
        roster = roster.with(new Spare("n2", "8", null, "code", false));
        assertThat(add("n3")).isEqualTo(Objection.SAME_NAME);
    }

    @Test
    void ofThreeNodesTheLostOneIsReplacedAfterItsOwnTime() {
        three();
        silent.add("2");
        pass(50);
        silent.clear();
        silent.add("3");
        pass(50);
        assertThat(doing()).isEqualTo("nothing");
        pass(15);
        assertThat(doing()).isEqualTo("COPY 4");
        ends("");
        assertThat(roster.nodes()).containsExactly(node("1"), node("2"), node("4"));
        assertThat(roster.retired()).containsExactly(new Roster.Retired("3", null));
    }

    @Test
    void aLeaderWithAFormerListBeginsNoChange() {
        three();
        peers = List.of("2");
        assertThat(add("n4")).isEqualTo(Objection.BUSY);
        assertThat(remove("n2")).isEqualTo(Objection.BUSY);
        silent.add("2");
        pass(600);
        assertThat(roster.replacement()).isNull();
    }

    @Test
    void aRemovedNodeIsDismissedBeforeTheOthersForgetIt() {
        three();
        assertThat(remove("n1")).isEqualTo(Objection.LEADS);
        silent.add("2");
        assertThat(remove("n3")).isEqualTo(Objection.NODES_NOT_WELL);
        silent.clear();
        assertThat(remove("n3")).isNull();
        assertThat(roster.nodes()).containsExactly(node("1"), node("2"));
        pass(1);
        assertThat(doing()).isEqualTo("DISMISS 3");
        assertThat(Membership.toFollow(roster, nodes(), true)).isEmpty();
        silent.add("3");
        assertThat(Membership.toFollow(roster, nodes(), true)).contains(roster.nodes());
        self = "3";
        assertThat(Membership.toFollow(roster, nodes(), false)).isEmpty();
    }

    @Test
    void aNewNodeThatIsRemovedWhileItStartsIsDismissedWhenItRuns() {
        untilCopied();
        assertThat(remove("n2")).isEqualTo(Objection.BUSY);
        assertThat(remove("n3")).isNull();
        peers = List.of("2", "3");
        pass(3);
        assertThat(doing()).isEqualTo("DISMISS 3");
    }
}
