package io.holdfast.agent.link;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.RescueGuest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Lets a command through once: only of the highest epoch seen, and the same operation id gives the same result without
 * a second effect. Results are remembered in memory only; after a restart of the agent the run journal refuses or
 * confirms a repeated start.
 */
public final class CommandDesk {
    private static final Logger LOG = LoggerFactory.getLogger(CommandDesk.class);
    private static final int RESULTS_KEPT = 4000;

    /** How a command is carried out: where, and what is done. */
    public record Work(Executor executor, Function<Command, CommandResult> action) {
        /** The same work, within the turn of the VM's disks where it needs that. */
        public Work within(DiskTurns turns) {
            return new Work(executor, command -> turns.carryOut(command, action));
        }

        /** The same work, with this step first. */
        public Work after(Consumer<Command> first) {
            return new Work(executor, command -> {
                first.accept(command);
                return action.apply(command);
            });
        }
    }

    private final EpochMemory epochs;
    private final Function<Command, Work> works;
    private final Map<String, CommandResult> results = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, CommandResult> eldest) {
            return size() > RESULTS_KEPT;
        }
    };
    private final Map<String, List<ManagerLink>> underWay = new LinkedHashMap<>();

    public CommandDesk(EpochMemory epochs, Function<Command, Work> works) {
        this.epochs = epochs;
        this.works = works;
    }

    public void handle(Command command, ManagerLink from) {
        try {
            if (!epochs.accept(command.getEpoch(), command.getCommit())) {
                LOG.warn(
                        "command {} of epoch {} refused: a manager of epoch {} leads now",
                        command.getKindCase(),
                        command.getEpoch(),
                        epochs.highest());
                from.result(Results.refused(
                        command.getOperationId(),
                        "epoch-old",
                        "the command is of epoch " + command.getEpoch() + ", a manager of epoch " + epochs.highest()
                                + " leads now"));
                return;
            }
        } catch (IOException e) {
            from.result(Results.failed(command.getOperationId(), "epoch can't be stored: " + e.getMessage()));
            return;
        }
        LOG.atLevel(
                        command.hasMeasureUsage() || command.hasProbeGuest() || command.hasReplicate()
                                ? Level.DEBUG
                                : Level.INFO)
                .log("command {} of epoch {} accepted", command.getKindCase(), command.getEpoch());
        synchronized (this) {
            CommandResult known = results.get(key(command));
            if (known != null) {
                from.result(known);
                return;
            }
            List<ManagerLink> waiting = underWay.get(key(command));
            if (waiting != null) {
                waiting.add(from);
                return;
            }
            underWay.put(key(command), new ArrayList<>(List.of(from)));
        }
        Work work = works.apply(command);
        work.executor().execute(() -> carryOut(command, work.action()));
    }

    /**
     * The answer to a start or a stop is a proof about one run. So it never answers a command about another run, even
     * if a manager with a restored database uses the id again.
     */
    private static String key(Command command) {
        String run = switch (command.getKindCase()) {
            case START_VM ->
                command.getStartVm().getVmId() + "/" + command.getStartVm().getRun();
            case STOP_VM ->
                command.getStopVm().getVmId() + "/" + command.getStopVm().getRun();
            case SHUT_DOWN_VM ->
                command.getShutDownVm().getVmId() + "/"
                        + command.getShutDownVm().getRun();
            default -> "";
        };
        return command.getOperationId() + "/" + command.getKindCase() + "/" + run;
    }

    private void carryOut(Command command, Function<Command, CommandResult> action) {
        CommandResult result;
        try {
            result = action.apply(command);
        } catch (RuntimeException | Error e) {
            LOG.error("command {} failed", command.getKindCase(), e);
            result = Results.failed(
                    command.getOperationId(),
                    "the agent met an error of its own; its log says more: journalctl -u 'holdfast-agent*'");
        }
        List<ManagerLink> waiting;
        synchronized (this) {
            // These are large or many, and have no effect that must not be repeated.
            if (!command.hasSupportReport()
                    && !command.hasStorage()
                    && !command.hasReplicate()
                    && !command.hasMeasureUsage()
                    && !command.hasProbeGuest()
                    && command.getRescueGuest().getStepCase() != RescueGuest.StepCase.READ
                    && command.getRescueGuest().getStepCase() != RescueGuest.StepCase.PROCESS) {
                results.put(key(command), result);
            }
            waiting = underWay.remove(key(command));
        }
        if (waiting != null) {
            CommandResult sent = result;
            waiting.forEach(link -> link.result(sent));
        }
    }
}
