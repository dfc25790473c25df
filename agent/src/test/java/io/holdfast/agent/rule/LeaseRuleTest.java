package io.holdfast.agent.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.rule.LeaseRule.Phase;
import org.junit.jupiter.api.Test;

class LeaseRuleTest {
    private static final long S = 1_000_000_000L;
    private static final LeaseTimes TIMES = LeaseTimes.standard();
    private static final LeaseRule HELD = LeaseRule.none(TIMES).begin(4, false).renewAcknowledged(4, 10 * S, 11 * S);

    @Test
    void ageCountsFromTheStartOfTheRenewalAndNotFromItsAcknowledgement() {
        assertThat(HELD.ageNanos(11 * S)).isEqualTo(S);
        assertThat(HELD.held(15 * S - 1)).isTrue();
        assertThat(HELD.held(15 * S)).isFalse();
        assertThat(HELD.lossNanos()).isEqualTo(15 * S);
    }

    @Test
    void aLateAcknowledgementNeverRevivesALostLease() {
        LeaseRule lost = HELD.tick(15 * S);
        assertThat(lost.phase()).isEqualTo(Phase.LOST);
        assertThat(lost.renewAcknowledged(4, 14 * S, 15 * S + 1).phase()).isEqualTo(Phase.LOST);
        assertThat(HELD.renewAcknowledged(4, 14 * S, 15 * S).phase())
                .as("the loss is noticed by the acknowledgement itself")
                .isEqualTo(Phase.LOST);
    }

    @Test
    void anAcknowledgementThatTookLongerThanTheLossTimeHoldsNothing() {
        LeaseRule beginning = LeaseRule.none(TIMES).begin(1, false);
        assertThat(beginning.renewAcknowledged(1, 0, 5 * S).phase()).isEqualTo(Phase.LOST);
    }

    @Test
    void anAcknowledgementOfAnotherGenerationOrAnOlderStartChangesNothing() {
        assertThat(HELD.renewAcknowledged(3, 12 * S, 12 * S)).isEqualTo(HELD);
        assertThat(HELD.renewAcknowledged(4, 9 * S, 12 * S)).isEqualTo(HELD);
        assertThat(HELD.renewAcknowledged(4, 12 * S, 12 * S).lastStartNanos()).isEqualTo(12 * S);
    }

    @Test
    void aNewGenerationBeginsOnlyAfterALossWithNoVmAliveAndWithAHigherNumber() {
        LeaseRule lost = HELD.tick(15 * S);
        assertThatThrownBy(() -> HELD.begin(5, false)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> lost.begin(5, true)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> lost.begin(4, false)).isInstanceOf(IllegalArgumentException.class);
        assertThat(lost.begin(5, false).held(15 * S)).isFalse();
        assertThat(lost.begin(5, false).renewAcknowledged(5, 16 * S, 16 * S).held(17 * S))
                .isTrue();
    }

    @Test
    void aRestartedAgentKeepsItsGenerationOnlyWhenTheAgeIsBelowTheLossTime() {
        assertThat(LeaseRule.restored(TIMES, 4, 10 * S, 15 * S - 1).phase()).isEqualTo(Phase.HELD);
        assertThat(LeaseRule.restored(TIMES, 4, 10 * S, 15 * S).phase()).isEqualTo(Phase.LOST);
    }

    @Test
    void aLostLeaseOwesTheKillAndNoFeedWhileAVmLivesAndNothingElse() {
        assertThat(HELD.duty(true, 14 * S)).isEqualTo(new LeaseRule.Duty(false, true));
        assertThat(HELD.duty(true, 15 * S)).isEqualTo(new LeaseRule.Duty(true, false));
        assertThat(HELD.duty(false, 15 * S)).isEqualTo(new LeaseRule.Duty(false, true));
        assertThat(LeaseRule.none(TIMES).duty(true, 0)).isEqualTo(new LeaseRule.Duty(true, false));
    }

    @Test
    void anObserverCountsFromTheEndOfTheFirstReadToTheStartOfTheLatest() {
        ObserverRule<String> first = ObserverRule.<String>unread().read("a", 10 * S, 11 * S);
        assertThat(first.unchangedNanos()).isZero();
        ObserverRule<String> later = first.read("a", 26 * S - 1, 27 * S);
        assertThat(later.unchangedNanos()).isEqualTo(15 * S - 1);
        assertThat(later.expired(TIMES, true)).isFalse();
        ObserverRule<String> expired = later.read("a", 26 * S, 27 * S);
        assertThat(expired.expired(TIMES, true)).isTrue();
        assertThat(expired.expired(TIMES, false))
                .as("only an observer that holds its own lease can tell")
                .isFalse();
        assertThat(expired.read("b", 28 * S, 28 * S).unchangedNanos()).isZero();
        assertThat(first.readNanos(TIMES.expiryNanos())).isEqualTo(26 * S);
    }

    @Test
    void grantsCarryTheLeaseFromTheSendingOfTheReportWhileTheStorageLegLapses() {
        LeaseRule granted = HELD.granted(4, 13 * S, 14 * S).granted(4, 16 * S, 17 * S);
        assertThat(granted.lossNanos()).isEqualTo(21 * S);
        assertThat(granted.duty(true, 21 * S - 1)).isEqualTo(new LeaseRule.Duty(false, true));
        assertThat(granted.duty(true, 21 * S)).isEqualTo(new LeaseRule.Duty(true, false));
        assertThat(granted.storageHeld(15 * S - 1)).isTrue();
        assertThat(granted.storageHeld(15 * S)).isFalse();
        LeaseRule late = granted.renewAcknowledged(4, 11 * S, 18 * S);
        assertThat(late.held(18 * S)).isTrue();
        assertThat(late.storageHeld(18 * S)).isFalse();
        assertThat(late.renewAcknowledged(4, 18 * S, 19 * S).storageHeld(22 * S))
                .isTrue();
    }

    @Test
    void aGrantBeginsNothingRevivesNothingAndServesOneGeneration() {
        assertThat(HELD.granted(4, 14 * S, 15 * S).phase()).isEqualTo(Phase.LOST);
        assertThat(HELD.granted(3, 12 * S, 12 * S)).isEqualTo(HELD);
        assertThat(HELD.granted(4, 13 * S, 12 * S)).as("not sent yet").isEqualTo(HELD);
        LeaseRule granted = HELD.granted(4, 14 * S, 14 * S);
        assertThat(granted.granted(4, 13 * S, 14 * S)).isEqualTo(granted);
        LeaseRule next = granted.slotRead(5).begin(6, false);
        assertThat(next.granted(6, 14 * S, 14 * S)).isEqualTo(next);
        assertThat(next.renewAcknowledged(6, 12 * S, 14 * S).lossNanos()).isEqualTo(17 * S);
    }

    @Test
    void aRestartedKeeperKeepsAGenerationThatOnlyAGrantHolds() {
        assertThat(LeaseRule.restored(TIMES, 4, 10 * S, 60 * S, 65 * S - 1).phase())
                .isEqualTo(Phase.HELD);
        assertThat(LeaseRule.restored(TIMES, 4, 10 * S, 60 * S, 65 * S).phase()).isEqualTo(Phase.LOST);
    }

    @Test
    void aPauseEndsWithTheNextAcknowledgementAlsoInALaterGeneration() {
        assertThat(HELD.renewAcknowledged(4, 12 * S, 13 * S - 1).sincePauseNanos(14 * S))
                .isEqualTo(-1);
        LeaseRule back = HELD.renewAcknowledged(4, 12 * S, 13 * S).renewAcknowledged(4, 13 * S, 14 * S);
        assertThat(back.sincePauseNanos(16 * S)).isEqualTo(3 * S);
        LeaseRule next = back.tick(30 * S).begin(5, false).renewAcknowledged(5, 40 * S, 41 * S);
        assertThat(next.sincePauseNanos(42 * S)).isEqualTo(S);
    }
}
