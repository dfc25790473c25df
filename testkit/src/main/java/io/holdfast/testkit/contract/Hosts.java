package io.holdfast.testkit.contract;

import java.util.List;
import java.util.Optional;

/**
 * An adapter: two hosts that hold their leases on one datastore, and a manager that decides nothing. It translates, and
 * adds no rule of its own.
 */
public interface Hosts {
    /** @param outcome DONE, REFUSED or FAILED */
    record Answer(String outcome, boolean nothingRunning) {}

    /** State and cause have the names of the core's enums, or those of agent.proto. */
    record Run(long number, String state, String cause) {
        public Run {
            state = state.replace("VM_", "");
            cause = cause.replace("END_CAUSE_", "");
        }
    }

    /** What a report says of the lease and of the VM. */
    record Seen(long generation, boolean held, boolean storageSilent, List<Run> runs) {}

    /** Sends a command and lets time pass until it is answered. Empty: no answer has come. */
    Optional<Answer> ask(Order order);

    /** The latest report. */
    Seen seen(int host);

    void pass(long millis);

    /** F of the lease. */
    default long lossMillis() {
        throw new UnsupportedOperationException("a lease is never lost");
    }

    default void cutStorage(int host, boolean cut) {
        throw new UnsupportedOperationException("the storage can't be cut");
    }

    /** From now on a grant of this epoch answers each report of the host. 0: none does. */
    default void grant(int host, long epoch) {
        throw new UnsupportedOperationException("grants are not taken");
    }
}
