package io.holdfast.protocol.lease;

import static java.util.Objects.requireNonNull;

import io.holdfast.protocol.agent.WakeVm;
import java.util.List;

/** What a mailbox can ask of a host. */
public sealed interface MailboxCommand {
    /** Kill one run of a VM at once. */
    record StopVm(String vmId, long run) implements MailboxCommand {
        public StopVm {
            requireNonNull(vmId, "vmId is null");
        }
    }

    /** Let parked runs go on. */
    record WakeVms(List<WakeVm> runs) implements MailboxCommand {
        public WakeVms {
            runs = List.copyOf(runs);
        }
    }

    /** Kill every VM. */
    record FenceSelf() implements MailboxCommand {}

    /** Only acknowledge. The answer shows that the agent reads its mailbox. */
    record Report() implements MailboxCommand {}
}
