package io.holdfast.agent.vm;

import com.google.gson.JsonObject;
import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Hypervisor.Pause;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.protocol.agent.EndCause;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends runs whose QEMU lives on although the guest can never go on. Libvirt calls such a guest "paused (unknown)", so
 * QEMU itself is asked. Only its run states internal-error, guest-panicked and shutdown end a run: no pause that a
 * person or Holdfast has asked for is one of them. A guest that has put itself to sleep is woken.
 */
public final class HaltedGuests {
    /** The manager knows such an end by this beginning of its detail. */
    static final String HALTED = "halted: ";

    private static final Logger LOG = LoggerFactory.getLogger(HaltedGuests.class);

    /** Libvirt ends a guest that has switched itself off, or resets it for a reboot. It may need so long. */
    private static final long SHUTDOWN_NANOS = 30_000_000_000L;

    /** Ends a run, as {@link RunEnds#kill} does. */
    @FunctionalInterface
    interface End {
        void kill(LocalRun run, EndCause cause, String why);
    }

    private record Seen(long run, long nanos) {}

    private final LocalRuns localRuns;
    private final Hypervisor hypervisor;
    private final Predicate<LocalRun> excused;
    private final End end;
    private final OneAtATime workers;
    private final QemuLog log;
    private final LongSupplier clock;
    /** By UUID: since when the guest has been off. */
    private final Map<String, Seen> off = new ConcurrentHashMap<>();

    /** @param excused the run is parked or waits for its storage, so a question to its QEMU would hang */
    public HaltedGuests(VmCommands.Parts parts, Predicate<LocalRun> excused, Executor workers) {
        this(
                parts.localRuns(),
                parts.hypervisor(),
                excused,
                parts.ends()::kill,
                workers,
                new QemuLog(ConsoleLogs.DIRECTORY),
                System::nanoTime);
    }

    HaltedGuests(
            LocalRuns localRuns,
            Hypervisor hypervisor,
            Predicate<LocalRun> excused,
            End end,
            Executor workers,
            QemuLog log,
            LongSupplier clock) {
        this.localRuns = localRuns;
        this.hypervisor = hypervisor;
        this.excused = excused;
        this.end = end;
        this.workers = new OneAtATime(workers);
        this.log = log;
        this.clock = clock;
    }

    /** Libvirt's word on a guest. It is repeated every ten seconds, also to a new agent. Never waits. */
    public void guest(String uuid, GuestState state) {
        off.keySet().removeIf(known -> localRuns.findByUuid(known).isEmpty());
        if (state == GuestState.PAUSED || state == GuestState.OTHER) {
            workers.hand(
                    uuid, () -> localRuns.findByUuid(uuid).filter(this::askable).ifPresent(this::look));
        } else {
            off.remove(uuid);
        }
    }

    /** Libvirt lets no question through to QEMU during a start or a live migration. */
    private boolean askable(LocalRun run) {
        boolean starting = run.phase() == Phase.STARTING && run.startCommandedNanos() != 0 && !run.unknownOutcome();
        return run.lasting() && run.pid() != 0 && !starting && run.transfer() == Transfer.NONE && !excused.test(run);
    }

    private void look(LocalRun run) {
        try {
            switch (hypervisor.pause(run.uuid()) == Pause.OTHER ? runState(hypervisor, run) : "") {
                case "internal-error" -> end(run, EndCause.END_CAUSE_CRASHED, HALTED + kvmError(run));
                case "guest-panicked" -> end(run, EndCause.END_CAUSE_CRASHED, HALTED + "the guest has panicked");
                case "shutdown" -> switchedOff(run);
                case "suspended" -> wake(hypervisor, run);
                default -> off.remove(run.uuid());
            }
        } catch (Hypervisor.Failure e) {
            LOG.debug("VM {} can't be asked why it stands still: {}", run.vmId(), e.getMessage());
        }
    }

    /** QEMU's own name for the state of the guest; empty: it has answered with an error. */
    private static String runState(Hypervisor hypervisor, LocalRun run) throws Hypervisor.Failure {
        return Qmp.of(hypervisor, run.uuid()).send("query-status").value() instanceof JsonObject state
                        && state.has("status")
                ? state.get("status").getAsString()
                : "";
    }

    /** Desktop systems go to sleep when they are idle, and then serve nobody. Waking undoes no other pause. */
    private static void wake(Hypervisor hypervisor, LocalRun run) throws Hypervisor.Failure {
        String error = Qmp.of(hypervisor, run.uuid()).send("system_wakeup").error();
        LOG.info("VM {} has put itself to sleep, and is woken: {}", run.vmId(), error.isEmpty() ? "done" : error);
    }

    private void switchedOff(LocalRun run) {
        long now = clock.getAsLong();
        Seen first = off.merge(run.uuid(), new Seen(run.run(), now), (was, is) -> was.run() == is.run() ? was : is);
        if (now - first.nanos() >= SHUTDOWN_NANOS) {
            end(run, EndCause.END_CAUSE_GUEST_SHUTDOWN, "shut down inside the guest");
        }
    }

    private String kvmError(LocalRun run) {
        String unexplained = "KVM internal error (QEMU's log names no reason)";
        try {
            return log.kvmError(run).orElse(unexplained);
        } catch (IOException e) {
            LOG.warn("the log of the QEMU of VM {} can't be read: {}", run.vmId(), e.toString());
            return unexplained;
        }
    }

    private void end(LocalRun run, EndCause cause, String why) {
        LOG.warn("VM {} run {} can't go on, and is ended: {}", run.vmId(), run.run(), why);
        end.kill(run, cause, why);
    }

    /**
     * Presses the reset button. QEMU leaves a guest that stood still before it standing, so one that nobody has paused
     * is let run.
     */
    public static void reset(Hypervisor hypervisor, LocalRun run) throws Hypervisor.Failure {
        hypervisor.reset(run.uuid());
        if (hypervisor.pause(run.uuid()) == Pause.OTHER) {
            // Libvirt's own call refuses a guest that has slept or panicked.
            String error = Qmp.of(hypervisor, run.uuid()).send("cont").error();
            if (!error.isEmpty()) {
                throw new Hypervisor.Failure("the VM is reset, but QEMU doesn't let it run: " + error, false, false);
            }
        }
    }
}
