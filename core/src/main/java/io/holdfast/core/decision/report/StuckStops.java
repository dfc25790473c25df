package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;

/**
 * The alarm for a run that its host does not end, although the host reports and is told again and again to kill it. No
 * other run of that VM can begin meanwhile. Refusals cannot show this: an agent answers long after the next sending.
 */
public final class StuckStops {
    /** About 30 s. An agent itself waits 20 s for a killed process. */
    private static final int FORCED_IN_A_ROW = 7;

    private StuckStops() {}

    /** Raises the alarm for each such run. */
    public static void tick(StepDraft turn) {
        turn.stops.forEach((run, stop) -> {
            if (stuck(turn, stop)) {
                String[] names = {turn.name(run.vm()), turn.name(stop.host())};
                turn.announce(Message.ALARM_STOP_STUCK, run.vm().value(), About.of(stop.host(), run.vm()), names);
            }
        });
    }

    /** Whether a run of this VM is still stuck. */
    static boolean lasts(StepDraft turn, VmId vm) {
        return turn.stops.entrySet().stream()
                .anyMatch(stop -> stop.getKey().vm().equals(vm) && stuck(turn, stop.getValue()));
    }

    private static boolean stuck(StepDraft turn, LeaderMemory.Stop stop) {
        return stop.forcedInARow() >= FORCED_IN_A_ROW && stop.recent(turn.nanos());
    }
}
