package io.holdfast.agent.vm.migration;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.vm.Admission;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Hypervisor.Pause;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.Renewal;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The target of live migrations (safety argument, section 1): accepts a run as it would a start, lets the source's
 * agent through to libvirtd for it, and lets the guest run only on the manager's third command. {@link #run} belongs to
 * a thread of its own, which looks after runs whose QEMU isn't there.
 */
public final class MigrationTarget implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationTarget.class);
    /** After DONE or the last command about the run, without a QEMU and without a migration in progress. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private static final long TICK_MILLIS = 100;
    private static final long IDLE_MILLIS = 1000;
    /** A libvirtd that's being restarted is waited for: giving up here costs the guest its memory. */
    private static final long LIBVIRT_PATIENCE_NANOS = 10_000_000_000L;

    /** A way to the hypervisor is not opened for this caller; the message says why. */
    public static final class NotAccepted extends Exception {
        NotAccepted(String message) {
            super(message);
        }
    }

    private record Key(String vmId, long run) {}

    private static final class Awaited {
        final String source;
        long lastWord = System.nanoTime();

        Awaited(String source) {
            this.source = source;
        }
    }

    private record Way(String source, Runnable close) {}

    private final VmCommands.Parts parts;
    private final Admission admission;
    private final Predicate<String> brokenNetwork;
    /** This and the next two are guarded by this. */
    private final Map<Key, Awaited> awaited = new HashMap<>();

    private final Map<Key, Way> ways = new HashMap<>();
    /** Incoming runs whose memory is known to be complete. */
    private final Set<Key> complete = new HashSet<>();

    /** @param brokenNetwork by its name: its bridge leads nowhere here */
    public MigrationTarget(VmCommands.Parts parts, Predicate<String> brokenNetwork) {
        this.brokenNetwork = brokenNetwork;
        this.parts = parts;
        admission = new Admission(parts);
    }

    public CommandResult prepare(Command command) {
        PrepareIncoming prepare = command.getPrepareIncoming();
        StartVm start = prepare.getVm();
        String asked = "on the target: ";
        Key key = new Key(start.getVmId(), start.getRun());
        if (incoming(key).filter(LocalRun::lasting).isPresent()) {
            spoken(key);
            return Results.done(command.getOperationId());
        }
        Set<String> datastores = Admission.leasedDatastores(start);
        LocalRun localRun = LocalRun.starting(start.getVmId(), start.getRun(), start.getVmName(), datastores)
                .moving(Transfer.INCOMING);
        boolean added = false;
        try {
            admission.checkNotEnded(localRun);
            admission.checkSiteLease(start);
            added = parts.localRuns().add(localRun);
            if (!added) {
                throw new Admission.Refusal(
                        "other-run-here", "another run of the VM lives here, or the same one is being accepted");
            }
            for (Nic nic : start.getNicsList()) {
                if (brokenNetwork.test(nic.getNetwork())) {
                    throw new IllegalArgumentException(
                            "the bridge of network " + nic.getNetwork() + " leads nowhere; repair it");
                }
            }
            for (Renewal renewal : prepare.getSourceRenewalsList()) {
                parts.leases().requireSeen(prepare.getSourceHostId(), renewal);
            }
            admission.admit(
                    command.getEpoch(),
                    start,
                    localRun,
                    RunJournal.Phase.INCOMING,
                    parts.environment().get());
            synchronized (this) {
                awaited.put(key, new Awaited(prepare.getSourceHostId()));
                notifyAll();
            }
        } catch (Admission.Refusal e) {
            return notAccepted(Results.refused(command.getOperationId(), e.code(), asked + e.text()), localRun, added);
        } catch (IllegalArgumentException e) {
            return notAccepted(
                    Results.refused(command.getOperationId(), "impossible-here", asked + e.getMessage()),
                    localRun,
                    added);
        } catch (IOException | RuntimeException e) {
            return notAccepted(
                    Results.failed(command.getOperationId(), asked + e.getMessage()).toBuilder()
                            .setReasonCode("storage")
                            .build(),
                    localRun,
                    added);
        }
        LOG.info("VM {} run {} is accepted from host {}", key.vmId(), key.run(), prepare.getSourceHostId());
        parts.changed().run();
        return Results.done(command.getOperationId());
    }

    /** The run is noted as ended, and only then the manager is told that nothing of it is here. */
    private CommandResult notAccepted(CommandResult result, LocalRun localRun, boolean added) {
        if (added) {
            parts.localRuns().remove(localRun.vmId(), localRun.run());
        }
        LOG.warn("VM {} run {} is not accepted: {}", localRun.vmId(), localRun.run(), result.getMessage());
        boolean here = parts.localRuns()
                .find(localRun.vmId())
                .filter(r -> r.run() == localRun.run())
                .isPresent();
        if (here) {
            return result;
        }
        try {
            parts.journal()
                    .ended(localRun.vmId(), localRun.run(), EndCause.END_CAUSE_START_FAILED, result.getMessage());
            parts.journal().neverStart(localRun.vmId(), localRun.run(), parts.bootId());
            return result.toBuilder().setNothingRunning(true).build();
        } catch (IOException e) {
            LOG.error("that a run isn't accepted can't be written down: {}", e.getMessage());
            return result;
        }
    }

    private Optional<LocalRun> incoming(Key key) {
        return parts.localRuns()
                .find(key.vmId())
                .filter(r -> r.run() == key.run()
                        && (r.transfer() == Transfer.INCOMING || r.transfer() == Transfer.RELEASED));
    }

    private synchronized void spoken(Key key) {
        Awaited waits = awaited.get(key);
        if (waits != null) {
            waits.lastWord = System.nanoTime();
        }
    }

    /**
     * Lets the agent of a host through to libvirtd, once for each accepted run.
     *
     * @param close ends the way at once; it's called when the run ends
     */
    public synchronized void open(String sourceHostId, String vmId, long run, Runnable close) throws NotAccepted {
        Key key = new Key(vmId, run);
        Awaited waits = awaited.get(key);
        Optional<LocalRun> localRun = incoming(key);
        if (waits == null
                || localRun.filter(r -> r.lasting() && r.transfer() == Transfer.INCOMING && r.pid() == 0)
                        .isEmpty()) {
            throw new NotAccepted("VM " + vmId + " run " + run + " is not awaited on host " + parts.hostId()
                    + ": it was not accepted, has ended, or its process is here already");
        }
        if (!waits.source.equals(sourceHostId)) {
            throw new NotAccepted("VM " + vmId + " run " + run + " is awaited from host " + waits.source + ", not from "
                    + sourceHostId);
        }
        if (ways.putIfAbsent(key, new Way(sourceHostId, close)) != null) {
            throw new NotAccepted("VM " + vmId + " run " + run + " is being handed over already");
        }
        notifyAll();
    }

    /** Before the VM's QEMU is made here: the source may have extended thin volumes since the run was accepted. */
    public void catchUp(String vmId) throws NotAccepted {
        try {
            parts.drivers().catchUp(datastores(vmId), parts.environment().get().datastores());
        } catch (IOException e) {
            throw new NotAccepted("host " + parts.hostId() + " can't read the sizes of the volumes: " + e.getMessage());
        }
    }

    /** Lets the memory of a run through to its QEMU: only beside the open way of the same host for the same run. */
    public synchronized void checkOpen(String sourceHostId, String vmId, long run) throws NotAccepted {
        Way way = ways.get(new Key(vmId, run));
        if (way == null || !way.source().equals(sourceHostId)) {
            throw new NotAccepted("VM " + vmId + " run " + run + " is not being handed over by host " + sourceHostId);
        }
    }

    /** The datastores whose leases guard the VM's run here. */
    public Set<String> datastores(String vmId) {
        return parts.localRuns().find(vmId).map(LocalRun::datastores).orElse(Set.of());
    }

    /** Empty: the VM has no run here. */
    public String vmName(String vmId) {
        return parts.localRuns().find(vmId).map(LocalRun::name).orElse("");
    }

    /** Huge pages wait for the VM's run here. */
    public boolean hasHugePages(String vmId) {
        return parts.hugePages().heldFor(vmId);
    }

    /** A way that was opened, with this {@code close}, has ended. */
    public synchronized void closed(String vmId, long run, Runnable close) {
        Key key = new Key(vmId, run);
        Way way = ways.get(key);
        if (way != null && way.close().equals(close)) {
            ways.remove(key);
            spoken(key);
        }
    }

    @Override
    public void run() {
        try {
            while (true) {
                synchronized (this) {
                    if (ways.isEmpty() && awaited.isEmpty()) {
                        wait(IDLE_MILLIS);
                    }
                }
                Thread.sleep(TICK_MILLIS);
                try {
                    look();
                } catch (RuntimeException e) {
                    LOG.error("looking after incoming VMs failed; it's tried again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        List<Runnable> useless = new ArrayList<>();
        boolean underWay;
        synchronized (this) {
            ways.forEach((key, way) -> {
                if (incoming(key).filter(LocalRun::lasting).isEmpty()) {
                    useless.add(way.close());
                }
            });
            underWay = !ways.isEmpty();
            awaited.keySet()
                    .removeIf(key -> incoming(key).filter(r -> r.pid() == 0).isEmpty());
            complete.removeIf(key -> incoming(key).isEmpty());
        }
        useless.forEach(Runnable::run);
        if (underWay) {
            parts.adoption().scan();
        }
        for (Map.Entry<Key, Long> entry : silentNanos().entrySet()) {
            incoming(entry.getKey()).filter(r -> r.pid() == 0).ifPresent(r -> missing(r, entry.getValue()));
        }
        for (LocalRun localRun : parts.localRuns().all()) {
            if (localRun.transfer() == Transfer.INCOMING && localRun.pid() != 0 && localRun.lasting()) {
                brokenOff(localRun);
            }
        }
    }

    /**
     * A QEMU whose way has ended without the whole memory will never have it; libvirt leaves it there when its client
     * was killed. The source takes the hand-over for complete only when libvirt here has answered so through the way,
     * and then the memory is.
     */
    private void brokenOff(LocalRun localRun) {
        Key key = new Key(localRun.vmId(), localRun.run());
        synchronized (this) {
            if (ways.containsKey(key) || complete.contains(key)) {
                return;
            }
        }
        try {
            Pause pause = parts.hypervisor().pause(localRun.uuid());
            if (pause == Pause.MIGRATION) {
                parts.ends()
                        .kill(
                                localRun,
                                EndCause.END_CAUSE_START_FAILED,
                                "the source broke off before the memory was complete");
            } else if (pause == Pause.WISHED) {
                synchronized (this) {
                    complete.add(key);
                }
            }
        } catch (Hypervisor.Failure e) {
            LOG.debug("libvirt doesn't say how an incoming VM is; it's asked again", e);
        }
    }

    /** How long nothing has been heard of each awaited run; 0 while it's being handed over. */
    private synchronized Map<Key, Long> silentNanos() {
        Map<Key, Long> silent = new HashMap<>();
        awaited.forEach(
                (key, waits) -> silent.put(key, ways.containsKey(key) ? 0 : System.nanoTime() - waits.lastWord));
        return silent;
    }

    private void missing(LocalRun localRun, long silentNanos) {
        if (!localRun.lasting()) {
            // Killed before its process was known here, and nobody follows that to its end.
            boolean lives =
                    parts.processes().scan().stream().anyMatch(p -> p.uuid().equals(localRun.uuid()));
            if (!lives) {
                parts.ends().gone(localRun);
            }
        } else if (silentNanos > PATIENCE_NANOS) {
            parts.ends()
                    .kill(
                            localRun,
                            EndCause.END_CAUSE_START_FAILED,
                            "no QEMU has come from the source within a minute; the run is given up here");
        }
    }

    public CommandResult resume(Command command) {
        ResumeVm resume = command.getResumeVm();
        Key key = new Key(resume.getVmId(), resume.getRun());
        String id = command.getOperationId();
        String asked = "on the target: ";
        spoken(key);
        Optional<LocalRun> here = parts.localRuns().find(key.vmId()).filter(r -> r.run() == key.run());
        if (here.isEmpty()) {
            return Results.refused(id, "not-here", asked + "the run isn't here").toBuilder()
                    .setNothingRunning(true)
                    .build();
        }
        LocalRun localRun = here.get();
        if (localRun.transfer() == Transfer.NONE || localRun.transfer() == Transfer.OUTGOING) {
            return localRun.phase() == Phase.RUNNING || localRun.phase() == Phase.PAUSED
                    ? Results.done(id)
                    : Results.refused(id, "not-incoming", asked + "it is " + localRun.phase());
        }
        try {
            admission.checkStillAllowed(command.getEpoch(), resume.getGenerationsList(), localRun.datastores());
            checkComplete(localRun);
            // The source may have enlarged a volume since this host opened it.
            parts.drivers()
                    .catchUp(localRun.datastores(), parts.environment().get().datastores());
            if (!parts.journal().enter(key.vmId(), key.run(), RunJournal.Phase.RELEASED)) {
                throw new Admission.Refusal("run-ended", "the run has ended here");
            }
            boolean released = parts.localRuns()
                    .change(key.vmId(), key.run(), r -> r.lasting() ? r.moving(Transfer.RELEASED) : r)
                    .filter(LocalRun::lasting)
                    .isPresent();
            if (!released) {
                throw new Admission.Refusal("ended-meanwhile", "the run is being ended");
            }
            admission.checkStillAllowed(command.getEpoch(), resume.getGenerationsList(), localRun.datastores());
            letRun(localRun);
            settled(localRun);
            return Results.done(id);
        } catch (Admission.Refusal e) {
            LOG.warn("VM {} run {} isn't let run: {}", key.vmId(), key.run(), e.getMessage());
            return Results.refused(id, e.code(), asked + e.text());
        } catch (Hypervisor.Failure | IOException e) {
            LOG.warn("VM {} run {} can't be let run: {}", key.vmId(), key.run(), e.getMessage());
            return Results.failed(id, asked + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    private void checkComplete(LocalRun localRun) throws Admission.Refusal, Hypervisor.Failure, InterruptedException {
        Pause pause = localRun.pid() == 0
                ? Pause.MIGRATION
                : patiently(() -> parts.hypervisor().pause(localRun.uuid()));
        if (pause == Pause.NOT && localRun.transfer() == Transfer.INCOMING) {
            ranByItself(localRun);
            throw new Admission.Refusal("ran-by-itself", "the guest ran before it was let, and is killed");
        }
        if (pause == Pause.MIGRATION
                || (pause == Pause.OTHER || pause == Pause.IO_ERROR) && localRun.transfer() == Transfer.INCOMING) {
            throw new Admission.Refusal(
                    "memory-incomplete", "its memory has not come completely; end this run and start the VM afresh");
        }
    }

    private void letRun(LocalRun localRun) throws Hypervisor.Failure, InterruptedException {
        patiently(() -> {
            if (parts.hypervisor().pause(localRun.uuid()) != Pause.NOT) {
                parts.hypervisor().resume(localRun.uuid());
            }
            return true;
        });
    }

    @FunctionalInterface
    private interface Ask<T> {
        T ask() throws Hypervisor.Failure;
    }

    private <T> T patiently(Ask<T> ask) throws Hypervisor.Failure, InterruptedException {
        long deadline = System.nanoTime() + LIBVIRT_PATIENCE_NANOS;
        while (true) {
            try {
                return ask.ask();
            } catch (Hypervisor.Failure e) {
                if (parts.hypervisor().connected() || System.nanoTime() > deadline) {
                    throw e;
                }
                Thread.sleep(TICK_MILLIS);
            }
        }
    }

    /** Libvirt's word on a guest: one that was let run does, or one runs that must not. */
    public void guest(String uuid, GuestState state) {
        if (state != GuestState.RUNNING) {
            return;
        }
        parts.localRuns().findByUuid(uuid).ifPresent(localRun -> {
            if (localRun.transfer() == Transfer.INCOMING) {
                ranByItself(localRun);
            } else if (localRun.transfer() == Transfer.RELEASED) {
                settled(localRun);
            }
        });
    }

    private void ranByItself(LocalRun localRun) {
        LOG.error("VM {} run {} runs here without the manager's word: killed", localRun.vmId(), localRun.run());
        parts.ends()
                .kill(localRun, EndCause.END_CAUSE_CRASHED, "it ran here without the manager's word, and was killed");
    }

    private void settled(LocalRun localRun) {
        parts.localRuns()
                .change(
                        localRun.vmId(),
                        localRun.run(),
                        r -> r.transfer() == Transfer.RELEASED
                                ? r.moving(Transfer.NONE).in(r.phase() == Phase.PAUSED ? Phase.RUNNING : r.phase())
                                : r);
        try {
            parts.journal().enter(localRun.vmId(), localRun.run(), RunJournal.Phase.RUNNING);
        } catch (IOException e) {
            // It stays written down as let run: an agent that is restarted sees it run and tries again.
            LOG.error("VM {} run {} can't be written down: {}", localRun.vmId(), localRun.run(), e.getMessage());
        }
        LOG.info("VM {} run {} runs here now", localRun.vmId(), localRun.run());
        parts.changed().run();
    }
}
