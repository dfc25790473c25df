package io.holdfast.replay;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import java.util.List;

/** The steps of one leader around one or more failovers, and the state before the first of them. */
public record Recording(State before, List<Decision> steps) {
    public Recording {
        steps = List.copyOf(steps);
    }

    /** One step without its state. */
    public record Decision(Event event, List<Change> changes, List<Command> commands) {
        /** Each report gets a grant, which would double a file. The steps after it show that it was counted. */
        Decision withoutGrants() {
            return new Decision(
                    event,
                    changes,
                    commands.stream()
                            .filter(command -> !(command instanceof Command.Grant))
                            .toList());
        }
    }
}
