package io.holdfast.agent.vm;

import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps the cuts of replication apart from all other work on the disks of a running VM. QEMU refuses most of that work
 * during a cut, and a live move that ends within one fails. Other work shares the turn, and never waits for its like.
 */
public final class DiskTurns {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Carries changed block tracking over the end of a run. None of this throws, or waits for long. */
    public interface Tracker {
        /** Before the guest is asked to shut down. */
        default void shutsDown(LocalRun run) {}

        /** Before a live move. */
        default void moves(LocalRun run, long targetRun) {}

        /** QEMU would refuse a cut. */
        default boolean records(String vmId) {
            return false;
        }
    }

    /** Any thread may close it, also twice. */
    public final class Turn implements AutoCloseable {
        private final String vmId;
        private final boolean alone;

        private Turn(String vmId, boolean alone) {
            this.vmId = vmId;
            this.alone = alone;
        }

        /** Other work waits. */
        public boolean wanted() {
            synchronized (DiskTurns.this) {
                return waiting.stream().anyMatch(this::excludes);
            }
        }

        private boolean excludes(Turn other) {
            return vmId.equals(other.vmId) && (alone || other.alone);
        }

        @Override
        public void close() {
            synchronized (DiskTurns.this) {
                held.remove(this);
                DiskTurns.this.notifyAll();
            }
        }
    }

    private final Function<String, Optional<LocalRun>> runs;
    private final Set<Turn> held = new HashSet<>();
    private final Set<Turn> waiting = new HashSet<>();
    private final List<Consumer<String>> preparations = new CopyOnWriteArrayList<>();
    private volatile Tracker tracker = new Tracker() {};

    DiskTurns(Function<String, Optional<LocalRun>> runs) {
        this.runs = runs;
    }

    public Tracker tracker() {
        return tracker;
    }

    public void trackWith(Tracker other) {
        tracker = other;
    }

    /** Names a step that gets the VM's id before all other work, while no cut runs. Several threads may be in it. */
    public void beforeOtherWork(Consumer<String> step) {
        preparations.add(step);
    }

    /** The turn of a cut. Never waits. Empty: there is other work, or the run starts, moves or ends. */
    public synchronized Optional<Turn> tryAlone(String vmId, long run) {
        boolean steady = runs.apply(vmId)
                .filter(r -> r.run() == run && r.lasting() && r.transfer() == LocalRun.Transfer.NONE)
                .filter(r -> r.phase() == LocalRun.Phase.RUNNING || r.phase() == LocalRun.Phase.PAUSED)
                .isPresent();
        return steady && !tracker.records(vmId) ? reserve(vmId) : Optional.empty();
    }

    /** The same in any phase of a run. */
    public synchronized Optional<Turn> reserve(String vmId) {
        Turn turn = new Turn(vmId, true);
        if (turn.wanted() || held.stream().anyMatch(turn::excludes)) {
            return Optional.empty();
        }
        held.add(turn);
        return Optional.of(turn);
    }

    /** The turn of other work. */
    public Turn take(String vmId) throws IOException, InterruptedException {
        return prepared(await(new Turn(vmId, false), PATIENCE));
    }

    /** A turn that keeps both cuts and other work away. */
    public Turn takeAlone(String vmId, Duration patience) throws IOException, InterruptedException {
        return prepared(await(new Turn(vmId, true), patience));
    }

    private synchronized Turn await(Turn turn, Duration patience) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        waiting.add(turn);
        try {
            while (held.stream().anyMatch(turn::excludes)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new IOException("the VM's disks are busy; see whether its datastore is slow, and try again");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            held.add(turn);
            return turn;
        } finally {
            waiting.remove(turn);
        }
    }

    private Turn prepared(Turn turn) {
        try {
            preparations.forEach(step -> step.accept(turn.vmId));
            return turn;
        } catch (RuntimeException | Error e) {
            turn.close();
            throw e;
        }
    }

    /** Carries a command out, within the turn if it works on the disks of a running VM. */
    public CommandResult carryOut(Command command, Function<Command, CommandResult> action) {
        String vmId = switch (command.getKindCase()) {
            case SNAPSHOT_RUN -> command.getSnapshotRun().getVmId();
            case GROW_DISK -> command.getGrowDisk().getVmId();
            case SAVE_MEMORY -> command.getSaveMemory().getVmId();
            case MIRROR_DISK -> command.getMirrorDisk().getVmId();
            case PLUG_DEVICE ->
                command.getPlugDevice().hasDisk() ? command.getPlugDevice().getVmId() : "";
            case UNPLUG_DEVICE ->
                command.getUnplugDevice().hasDisk() ? command.getUnplugDevice().getVmId() : "";
            default -> "";
        };
        if (vmId.isEmpty()) {
            return action.apply(command);
        }
        boolean pauses = command.hasSnapshotRun() || command.hasSaveMemory() || command.hasMirrorDisk();
        if (pauses && runs.apply(vmId).filter(LocalRun::member).isPresent()) {
            return Results.refused(command.getOperationId(), "impossible-here", LocalRun.NEVER_PAUSED);
        }
        if (command.hasSaveMemory()
                && runs.apply(vmId).filter(run -> !run.devices().isEmpty()).isPresent()) {
            return Results.refused(command.getOperationId(), "impossible-here", LocalRun.TIED_TO_DEVICE);
        }
        try (Turn _ = take(vmId)) {
            return action.apply(command);
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
    }
}
