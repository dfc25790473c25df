package io.holdfast.core.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.arbiter.ArbiterCandidate;
import io.holdfast.core.healing.HealingRule.Job;
import io.holdfast.core.healing.HealingRule.Kind;
import io.holdfast.core.healing.HealingRule.Obstacle;
import io.holdfast.core.healing.HealingSight.Ended;
import io.holdfast.core.healing.Roster.Node;
import io.holdfast.core.healing.Roster.Spare;
import io.holdfast.core.inventory.HostId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The leader n2 at address 2 has lost n1 at address 1. Spares are h3 and h4, and the arbiter runs at address 9. */
class HealingRuleTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Spare H3 = new Spare("h3", "3", new HostId("h3"), "code3", false);
    private static final Spare H4 = new Spare("h4", "4", null, "code4", false);

    private Roster roster = Roster.EMPTY.after(60).with(H4).with(H3);
    private HealingRule rule = HealingRule.BEGIN;
    private long now;
    private boolean pair = true;
    private boolean busy;
    private Node self = new Node("n2", "2");
    private String peer = "1";
    private boolean heard;
    private int members = 2;
    private String arbiter = "9";
    private boolean arbiterSilent;
    private Map<String, String> sites = Map.of();
    private List<ArbiterCandidate> hosts = List.of(host("h1", "1", false), host("h3", "3", true));
    private final Set<String> listening = new HashSet<>(Set.of("3", "4"));
    private final Map<String, String> objections = new HashMap<>();
    private @Nullable Job job;
    private @Nullable Ended ended;

    private static ArbiterCandidate host(String name, String address, boolean well) {
        return new ArbiterCandidate(new HostId(name), name, address, well, false, true, true, false, false, false);
    }

    private HealingSight seen() {
        HealingSight.Nodes nodes = new HealingSight.Nodes(
                self, List.of(new HealingSight.Peer("", peer, heard, heard)), members, arbiterSilent);
        return new HealingSight(
                now,
                pair,
                busy,
                nodes,
                arbiter,
                hosts,
                listening,
                objections,
                ended == null ? job : null,
                ended,
                sites);
    }

    /** Looks once a second, as the shell does. */
    private void pass(int seconds) {
        for (int look = 0; look < seconds; look++) {
            now += SECOND;
            HealingRule.Outcome outcome = rule.step(roster, seen());
            assertThat(outcome.roster() == null || outcome.job() == null)
                    .as("stored first")
                    .isTrue();
            rule = outcome.next();
            roster = Objects.requireNonNullElse(outcome.roster(), roster);
            if (!Objects.equals(job, outcome.job())) {
                ended = null;
            }
            job = outcome.job();
        }
    }

    private String doing() {
        return job == null ? "nothing" : job.kind() + " " + job.address();
    }

    private void ends(String problem) {
        ended = new Ended(Objects.requireNonNull(job), problem, "n1", "code1");
        pass(2);
    }

    private void restartManager() {
        rule = HealingRule.BEGIN;
        job = null;
        ended = null;
    }

    private void untilDecided() {
        pass(62);
        members = 3;
        ends("");
    }

    private void untilReplaced() {
        untilDecided();
        peer = "3";
        heard = true;
        pass(2);
    }

    @Test
    void aLostNodeIsReplacedAfterTheSetTimeAndRetiredOnlyWhenTheCopyIsComplete() {
        pass(60);
        assertThat(roster.replacement()).isNull();
        pass(2);
        members = 3;
        pass(600);
        assertThat(doing()).isEqualTo("COPY 3");
        assertThat(roster.nodes()).isEmpty();
        assertThat(roster.retired()).isEmpty();
        ends("");
        assertThat(roster.nodes()).containsExactly(self, new Node("h3", "3"));
        assertThat(roster.retired()).containsExactly(new Roster.Retired("1", new HostId("h1")));
        assertThat(roster.spares()).containsExactly(H4);
        assertThat(doing()).isEqualTo("SWITCH 3");
        peer = "3";
        heard = true;
        pass(600);
        assertThat(roster.replacement()).isNull();
        assertThat(doing()).isEqualTo("nothing");
    }

    @Test
    void aNodeThatAnswersOrVotesIsNotLostAndItsTimeBeginsAnew() {
        pass(50);
        heard = true;
        pass(1);
        heard = false;
        pass(50);
        members = 3;
        pass(600);
        members = 2;
        pass(50);
        assertThat(roster.replacement()).isNull();
    }

    @Test
    void nothingBeginsWithoutAPrimaryDatabaseDuringASetUpOrWhenItIsSwitchedOff() {
        members = 0;
        pass(100);
        members = 2;
        busy = true;
        pass(100);
        busy = false;
        roster = roster.after(0);
        pass(100);
        assertThat(roster.spares()).containsExactly(H3, H4);
    }

    @Test
    void aNodeThatComesBackDuringTheCopyStaysAndTheSpareIsCleaned() {
        pass(62);
        heard = true;
        ends("");
        assertThat(roster.nodes()).isEmpty();
        assertThat(doing()).isEqualTo("CLEAN 3");
        ends("");
        assertThat(roster).isEqualTo(Roster.EMPTY.after(60).with(H3).with(H4));
    }

    @Test
    void aDatabaseThatIsBackBeforeItsSupervisorCountsAsBack() {
        pass(62);
        members = 4;
        ends("");
        assertThat(roster.retired()).isEmpty();
    }

    @Test
    void theLostNodeGivesACopyUpWhenItLeadsAgain() {
        pass(62);
        restartManager();
        self = new Node("n1", "1");
        peer = "2";
        pass(2);
        assertThat(doing()).isEqualTo("CLEAN 3");
    }

    @Test
    void aFailedCopyRetiresNobodyAndTheNextSpareIsTriedAtOnce() {
        pass(62);
        members = 3;
        ends("the disk is full");
        assertThat(roster.retired()).isEmpty();
        members = 2;
        ends("");
        pass(1);
        assertThat(doing()).isEqualTo("COPY 4");
        assertThat(rule.problem(H3, seen())).isEqualTo("the disk is full");
        ends("no");
        ends("");
        assertThat(doing()).isEqualTo("nothing");
        pass(120);
        assertThat(doing()).isEqualTo("COPY 3");
    }

    @Test
    void aManagerThatDiedGoesOnWhereItWas() {
        pass(62);
        restartManager();
        pass(1);
        assertThat(doing()).isEqualTo("COPY 3");
        ends("");
        restartManager();
        heard = true;
        pass(1);
        assertThat(doing()).as("the retired node's return changes nothing").isEqualTo("SWITCH 3");
        ends("");
        pass(15);
        assertThat(doing()).isEqualTo("SWITCH 3");
    }

    @Test
    void aNewNodeThatNeverStartsIsReplacedInItsTurn() {
        untilTheNewNodeIsLost();
        pass(55);
        assertThat(doing()).isEqualTo("SWITCH 3");
        pass(10);
        assertThat(doing()).isEqualTo("COPY 4");
        ends("");
        assertThat(roster.retired()).extracting(Roster.Retired::address).containsExactly("1", "3");
    }

    private void untilTheNewNodeIsLost() {
        untilDecided();
        peer = "3";
        members = 2;
        listening.remove("3");
    }

    @Test
    void withoutAnotherSpareTheNewNodeIsToldToStartForEver() {
        listening.remove("4");
        untilTheNewNodeIsLost();
        pass(600);
        ends("");
        pass(15);
        assertThat(doing()).isEqualTo("SWITCH 3");
    }

    @Test
    void aNewNodeThatWasPassedOverIsCleanedWhenItWaitsAgain() {
        untilTheNewNodeIsPassedOver();
        ends("it has no supervisor");
        assertThat(doing()).isEqualTo("CLEAN 3");
        ends("");
        assertThat(roster.spares()).containsExactly(H3);
        assertThat(roster.retired()).extracting(Roster.Retired::address).containsExactly("1");
    }

    @Test
    void aNewNodeThatWasPassedOverIsDismissedIfItHadTakenOver() {
        untilTheNewNodeIsPassedOver();
        ends("");
        assertThat(roster.spares()).extracting(Spare::used).containsExactly(false);
        assertThat(roster.retired()).extracting(Roster.Retired::address).containsExactly("1");
    }

    private void untilTheNewNodeIsPassedOver() {
        untilTheNewNodeIsLost();
        pass(65);
        ends("");
        peer = "4";
        heard = true;
        members = 3;
        pass(2);
        listening.add("3");
        pass(1);
        assertThat(doing()).isEqualTo("DISMISS 3");
    }

    @Test
    void aNewNodeThatWaitsButNeverStartsIsCleanedAndNotRetired() {
        untilTheNewNodeIsLost();
        listening.add("3");
        pass(65);
        assertThat(doing()).isEqualTo("CLEAN 3");
        ends("");
        pass(1);
        assertThat(doing()).isEqualTo("COPY 4");
        ends("");
        assertThat(roster.spares()).containsExactly(H3);
        assertThat(roster.retired()).extracting(Roster.Retired::address).containsExactly("1");
    }

    @Test
    void aNewNodeThatStartsDuringTheNextCopyStaysANode() {
        untilTheNewNodeIsLost();
        pass(65);
        heard = true;
        pass(3);
        assertThat(doing()).isEqualTo("CLEAN 4");
        assertThat(roster.spare("3")).isEmpty();
        assertThat(roster.nodes()).contains(new Node("h3", "3"));
    }

    @Test
    void aRetiredNodeThatVotesIsDismissedAlthoughTheNewNodeIsLostAndThenTakesItsPlace() {
        listening.remove("4");
        hosts = List.of(host("h1", "1", true), host("h3", "3", true));
        untilDecided();
        listening.remove("3");
        listening.add("1");
        ends("");
        assertThat(doing()).as("it is still the peer").isEqualTo("nothing");
        peer = "3";
        pass(1);
        assertThat(doing()).isEqualTo("DISMISS 1");
        members = 2;
        ends("");
        pass(62);
        assertThat(doing()).isEqualTo("COPY 1");
    }

    @Test
    void aDismissalIsNotCutShortWhenTheNewNodeServes() {
        untilTheNewNodeIsLost();
        listening.add("1");
        ends("");
        listening.remove("1");
        heard = true;
        pass(5);
        assertThat(doing()).isEqualTo("DISMISS 1");
        ends("");
        assertThat(roster.retired()).isEmpty();
        assertThat(roster.replacement()).isNull();
    }

    @Test
    void aRetiredNodeStaysWhileItsVoteMayHoldTheMajority() {
        listening.remove("4");
        untilTheNewNodeIsLost();
        arbiterSilent = true;
        listening.add("1");
        ends("");
        pass(600);
        assertThat(doing()).isEqualTo("SWITCH 3");
        arbiterSilent = false;
        members = 3;
        ends("");
        assertThat(doing()).isEqualTo("DISMISS 1");
    }

    @Test
    void aRetiredNodeThatComesBackIsDismissedAndBecomesASpareOfItsHost() {
        untilReplaced();
        listening.add("1");
        pass(1);
        ends("it does not answer");
        assertThat(rule.problem(roster.retired().getFirst(), seen())).isEqualTo("it does not answer");
        pass(15);
        listening.remove("1");
        pass(5);
        assertThat(doing()).isEqualTo("DISMISS 1");
        ends("");
        assertThat(roster.retired()).isEmpty();
        assertThat(roster.spares()).contains(new Spare("n1", "1", new HostId("h1"), "code1", false));
    }

    @Test
    void aNewMachineAtTheLostNodesAddressIsNeverDismissed() {
        roster = Roster.EMPTY.after(60).with(new Spare("n1", "1", null, "code1", false));
        listening.add("1");
        untilDecided();
        assertThat(roster.nodes()).contains(new Node("n1", "1"));
        assertThat(roster.retired()).isEmpty();
    }

    @Test
    void onlyASpareWithoutObstacleGetsAnything() {
        listening.remove("4");
        assertThat(rule.obstacle(H4, seen())).contains(Obstacle.NOT_WAITING);
        arbiter = "3";
        staysOut(Obstacle.RUNS_ARBITER);
        arbiter = "9";
        objections.put("3", "another version");
        staysOut(Obstacle.FAILED);
        objections.clear();
        hosts = List.of(host("h3", "3", false));
        staysOut(Obstacle.HOST_NOT_WELL);
        hosts = List.of(host("another", "3", true));
        staysOut(Obstacle.HOST_REMOVED);
    }

    private void staysOut(Obstacle why) {
        pass(100);
        assertThat(rule.obstacle(H3, seen())).contains(why);
        assertThat(rule.due(roster, now)).isTrue();
        assertThat(roster.replacement()).isNull();
    }

    @Test
    void aSingleNodeForgetsWhoMayLead() {
        untilReplaced();
        pair = false;
        pass(1);
        assertThat(roster).isEqualTo(Roster.EMPTY.after(60).with(H4));
    }

    @Test
    void whateverHappensANodeHasHadItsCopyAndIsNeverErasedOnceItServed() {
        int replaced = 0;
        for (int seed = 0; seed < 200; seed++) {
            replaced += new HealingRuleTest().play(new Random(seed));
        }
        assertThat(replaced).isGreaterThan(200);
    }

    private int play(Random random) {
        roster = roster.after(5);
        hosts = List.of(host("h3", "3", true));
        listening.add("1");
        List<String> copied = new ArrayList<>();
        boolean served = false;
        for (int look = 0; look < 300; look++) {
            switch (random.nextInt(30)) {
                case 0 -> heard = true;
                case 1, 2, 3 -> heard = false;
                case 4 -> members = random.nextInt(5);
                case 5, 6, 7 -> members = 2;
                case 8 -> restartManager();
                default -> {
                    if (job != null && ended == null && random.nextInt(4) == 0) {
                        boolean well = random.nextInt(5) > 0;
                        ended = new Ended(job, well ? "" : "failed", "s" + job.address(), "code");
                        peer = well && job.kind() == Kind.SWITCH ? job.address() : peer;
                    }
                }
            }
            Roster before = roster;
            Ended result = ended;
            pass(1);
            if (!roster.nodes().equals(before.nodes())) {
                Ended last = Objects.requireNonNull(result);
                assertThat(last.problem()).isEmpty();
                assertThat(last.job().kind()).isEqualTo(Kind.COPY);
                assertThat(roster.nodes())
                        .extracting(Node::address)
                        .containsExactly("2", last.job().address());
                assertThat(heard).isFalse();
                copied.add(last.job().address());
                served = false;
            }
            // Only a replacement that is given up hands its node back as a spare.
            served |= roster.replacement() == null && roster.spare(peer).isEmpty();
            if (job != null) {
                String address = job.address();
                boolean node =
                        roster.nodes().stream().anyMatch(each -> each.address().equals(address));
                boolean handedBack = !served && (job.kind() == Kind.CLEAN || job.kind() == Kind.COPY);
                assertThat(node && !handedBack).as(doing()).isEqualTo(job.kind() == Kind.SWITCH);
            }
        }
        return copied.size();
    }

    @Test
    void aSpareAtTheSiteOfTheLostNodeGoesFirst() {
        sites = Map.of("1", "a", "2", "b", "3", "b", "4", "a");
        pass(62);
        assertThat(doing()).isEqualTo("COPY 4");
    }
}
