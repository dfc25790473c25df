package io.holdfast.simulator.world;

import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.Event.Outcome;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.DatastoreId;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** How an agent lets a parked run go on, as the contract has it ({@code agent.proto}, WakeVm). */
final class AgentWakes {
    private static final long MILLI = 1_000_000;

    private final World world;
    private final SimAgent agent;
    private final SimHost host;
    private final AgentAcceptance acceptance;

    AgentWakes(World world, SimAgent agent, AgentAcceptance acceptance) {
        this.world = world;
        this.agent = agent;
        this.acceptance = acceptance;
        host = agent.host;
    }

    /** @param manager null: the wake has come through the mailbox, and gets no answer */
    void wake(@Nullable SimManager manager, Command.WakeVm wake) {
        next(manager, wake, 0);
    }

    /** Reads the ownership records, one datastore after the other. Each takes time, so all is asked again. */
    private void next(@Nullable SimManager manager, Command.WakeVm wake, int datastore) {
        SimProcess process = host.process(wake.vm());
        if (process == null || process.run != wake.run() || !process.parked || process.dying) {
            result(manager, wake, Outcome.DONE, "");
            return;
        }
        List<DatastoreId> leased = process.leased;
        String refusal = refusal(process, wake);
        if (refusal != null) {
            result(manager, wake, Outcome.REFUSED, refusal);
        } else if (datastore < leased.size()) {
            Executor answers = agent.answers();
            world.storage(leased.get(datastore))
                    .readOwner(
                            host.index,
                            wake.vm(),
                            owner -> answers.execute(() -> {
                                if (owner.start() && owner.run() > process.run && !process.dying) {
                                    host.kill(process, EndCause.SELF_FENCED, 20 * MILLI);
                                }
                                next(manager, wake, datastore + 1);
                            }),
                            () -> answers.execute(() ->
                                    result(manager, wake, Outcome.REFUSED, "the ownership record cannot be read")));
        } else {
            host.wake(process);
            result(manager, wake, Outcome.DONE, "");
            agent.reportSoon();
        }
    }

    private @Nullable String refusal(SimProcess process, Command.WakeVm wake) {
        return !world.rules.epochAccepted(wake.epoch(), host.disk.highestEpoch)
                ? "a later manager leads"
                : acceptance.leaseRefusal(process.leased, world.rules.wakesUnder(wake, host.keeper.generations()));
    }

    private void result(@Nullable SimManager manager, Command.WakeVm wake, Outcome outcome, String message) {
        if (manager != null) {
            agent.answer(
                    manager, now -> new Event.CommandResult(now, host.id, wake.operation(), outcome, message, false));
        }
    }
}
