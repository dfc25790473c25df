package io.holdfast.manager.compute.customization;

import io.holdfast.manager.frame.problem.Words;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How long a customization may wait. */
final class Deadlines {
    private static final Duration LINUX = Duration.ofMinutes(3);
    private static final Duration WINDOWS = Duration.ofHours(1);
    private static final Duration UNUSED_ISO = Duration.ofDays(7);

    /** Setup tries for 15 minutes to join. A Windows that was not generalized has usually told that by now. */
    private static final Duration JOIN_WITHOUT_LINK = Duration.ofMinutes(5);

    private Deadlines() {}

    /** Setup joins a domain before a guest agent need run, so it can't wait for one to have its links connected. */
    static boolean needsLinks(Customization wanted, Duration running) {
        return wanted.windows() && !wanted.domain().isEmpty() && running.compareTo(JOIN_WITHOUT_LINK) >= 0;
    }

    /**
     * Why it is overdue; null: it is not.
     *
     * @param running how long the VM has run; null: it is off
     * @param lastAnswer what came of the last script; empty: none was begun
     */
    static @Nullable Words missed(boolean windows, Duration age, @Nullable Duration running, String lastAnswer) {
        if (running == null) {
            return windows && age.compareTo(UNUSED_ISO) > 0 ? CustomizationText.EXPIRED.of() : null;
        }
        if (running.compareTo(windows ? WINDOWS : LINUX) <= 0) {
            return null;
        }
        if (windows) {
            return CustomizationText.UNCONFIRMED.of();
        }
        return lastAnswer.isEmpty() ? CustomizationText.NO_GUEST_AGENT.of() : CustomizationText.NOT_RUN.of(lastAnswer);
    }
}
