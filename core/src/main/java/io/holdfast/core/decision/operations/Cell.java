package io.holdfast.core.decision.operations;

import io.holdfast.core.Rejected;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Wording;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What one condition means for one operation.
 *
 * @param reason of a refusal; null: the condition's own. Programs know these codes, so they stay
 * @param proviso null: none
 * @param otherwise counts where the proviso does not hold
 */
public record Cell(
        Judgement.Outcome outcome,
        @Nullable Function<Question, @Nullable Rejected> reason,
        @Nullable Proviso proviso,
        @Nullable Cell otherwise) {
    static final Cell ALLOW = of(Judgement.Outcome.ALLOWED);
    static final Cell WAIT = of(Judgement.Outcome.WAITS);
    static final Cell DEPENDS = of(Judgement.Outcome.DEPENDS);
    static final Cell END_WORK = of(Judgement.Outcome.ENDS_WORK);
    static final Cell REFUSE = of(Judgement.Outcome.REFUSED);

    private static Cell of(Judgement.Outcome outcome) {
        return new Cell(outcome, null, null, null);
    }

    static Cell refuse(Function<Question, @Nullable Rejected> reason) {
        return new Cell(Judgement.Outcome.REFUSED, reason, null, null);
    }

    static Cell because(Phrase why) {
        return refuse(asked -> Reasons.state(asked, why));
    }

    static Cell noMigration(Wording why) {
        return refuse(asked -> Reasons.noMigration(asked, why));
    }

    static Cell noRestart(Wording why) {
        return refuse(asked -> asked.notNow("vm", Refusal.REJECT_RESTART, why.asArgument()));
    }

    Cell when(Proviso only) {
        return when(only, ALLOW);
    }

    Cell when(Proviso only, Cell other) {
        return new Cell(outcome, reason, only, other);
    }

    boolean mayOutweigh(Judgement.Outcome other) {
        return outcome.compareTo(other) > 0 || (otherwise != null && otherwise.mayOutweigh(other));
    }

    Cell chosenFor(Question asked) {
        return proviso == null || otherwise == null || proviso.holds(asked.turn(), asked.vm()) ? this : otherwise;
    }
}
