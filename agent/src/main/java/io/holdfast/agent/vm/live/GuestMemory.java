package io.holdfast.agent.vm.live;

import com.google.gson.JsonObject;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.RunFirmware;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.live.LiveSnapshots.Inside;
import io.holdfast.agent.vm.live.LiveSnapshots.Node;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.SaveMemory;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Document;

/**
 * Saves a guest's memory with a snapshot of its disks, and lets a new run go on from it. The run's own QEMU writes and
 * reads it inside the first disk's file, so it is fenced as any write of the guest is.
 */
public final class GuestMemory {
    /** Each keeps a call to libvirtd open, which serves only five of one connection at a time. */
    public static final int AT_A_TIME = 2;

    /** The manager goes by these two beginnings (snapshot.proto). */
    private static final String SUSPENDED = "suspended: ";

    private static final String NOT_RUN = "the guest has not run: ";

    private static final Logger LOG = LoggerFactory.getLogger(GuestMemory.class);

    private final VmCommands.Parts parts;
    private final VmCommands vms;
    private final LiveSnapshots snapshots;
    private final GuestClocks clocks;
    private final MemoryJobs jobs;
    private final OwnPauses pauses;

    public GuestMemory(VmCommands.Parts parts, VmCommands vms, LiveSnapshots snapshots, GuestClocks clocks) {
        this.parts = parts;
        this.vms = vms;
        this.snapshots = snapshots;
        this.clocks = clocks;
        jobs = new MemoryJobs(parts, snapshots);
        pauses = snapshots.pauses();
    }

    /** Looks after guests that were left paused; for a thread of its own. */
    public OwnPauses unpausing() {
        return pauses;
    }

    /** The command is one for {@link #carryOut}. */
    public static boolean concerns(Command command) {
        return command.hasSaveMemory() || command.getStartVm().hasMemory();
    }

    public CommandResult carryOut(Command command) {
        if (!command.hasSaveMemory()) {
            return start(command);
        }
        return snapshots.alone(command.getSaveMemory().getVmId(), () -> save(command));
    }

    private CommandResult save(Command command) {
        SaveMemory asked = command.getSaveMemory();
        String id = command.getOperationId();
        LocalRun run = snapshots.running(asked.getVmId(), asked.getRun());
        if (run == null) {
            return LiveSnapshots.notHere(id, asked.getRun());
        }
        try {
            if (snapshots.wasDeleted(asked.getWork().getTag())) {
                throw new IllegalArgumentException("it was given up; ask again");
            }
            if (parts.hypervisor().pause(run.uuid()) != Hypervisor.Pause.NOT) {
                throw new IllegalArgumentException("the guest is paused or asleep; let it run first");
            }
            Document live = new Devices(parts).live(run);
            // QEMU aborts when it writes memory into an encrypted QCOW2, and a plain one must not get it.
            if (!Dom.elements(live.getDocumentElement(), "encryption").isEmpty()
                    || asked.getWork().getDisksList().stream().anyMatch(disk -> Encryption.of(disk.getVolume()))) {
                throw new IllegalArgumentException(
                        "QEMU can't save the memory of an encrypted VM; take a snapshot without memory");
            }
            SavedComputer.requireRepeatable(live, asked);
            String cpu = SavedComputer.cpu(live);
            List<Disk> disks = FirmwareVolume.guestDisks(asked.getWork().getDisksList());
            List<Node> nodes = snapshots.nodes(run.uuid(), disks);
            requireRoom(disks.getFirst(), nodes, asked.getMemoryBytes());
            try {
                pauses.begin(run.uuid(), run.run(), false);
                parts.hypervisor().suspend(run.uuid());
                write(id, run, asked.getWork(), nodes);
                if (asked.getSuspend()) {
                    end(run, SUSPENDED + asked.getWork().getTag() + " " + cpu);
                }
            } finally {
                pauses.end(run.uuid(), run.run());
            }
            return Results.done(id).toBuilder().setSavedCpu(cpu).build();
        } catch (IllegalArgumentException e) {
            return Results.refused(id, "not-begun", String.valueOf(e.getMessage()));
        } catch (Hypervisor.Failure | IOException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    /** The manager's figure may be a minute old, and a full datastore pauses every guest there. */
    private void requireRoom(Disk first, List<Node> nodes, long bytes) throws IOException {
        VolumeStore.Usage usage = Drivers.of(
                        first.getDatastoreId(), parts.environment().get().datastores())
                .volumes()
                .usage();
        if (usage.capacity() > 0 && usage.free() < bytes) {
            throw new IllegalArgumentException("the datastore has too little free space for the guest's memory");
        }
        if (nodes.stream().anyMatch(Node::tooLarge)) {
            throw new IllegalArgumentException("a disk has so many small clusters that its snapshot takes minutes");
        }
    }

    /** What an earlier try has left is of another instant, so it goes first. */
    private void write(String id, LocalRun run, SnapshotWork work, List<Node> nodes)
            throws IOException, Hypervisor.Failure, InterruptedException {
        CommandResult cleared = snapshots.delete(id, run.uuid(), work.getTag(), nodes);
        if (cleared.getOutcome() != Outcome.DONE) {
            throw new IOException(cleared.getMessage());
        }
        if (snapshots.firmware(run, work) instanceof RunFirmware firmware) {
            firmware.takeSnapshot(work.getTag());
        }
        jobs.run("snapshot-save", run, work.getTag(), nodes.getFirst(), nodes);
        flush(run);
    }

    /** QEMU flushes all disks at a stop, also of a paused guest. A kill would else leave freed clusters taken. */
    private void flush(LocalRun run) throws IOException, Hypervisor.Failure {
        String error = snapshots.qmp(run.uuid()).send("stop").error();
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    private void end(LocalRun run, String detail) throws IOException, Hypervisor.Failure, InterruptedException {
        if (snapshots.running(run.vmId(), run.run()) == null
                || parts.hypervisor().pause(run.uuid()) != Hypervisor.Pause.WISHED) {
            throw new IOException("somebody has stopped the VM or let it run meanwhile");
        }
        vms.kill(run.vmId(), run.run(), detail);
        if (!vms.awaitEnd(run)) {
            throw new IOException("its memory is saved, but its QEMU has not ended yet");
        }
    }

    /** The journal says RUNNING before a loaded guest is let run, and an end never goes back. */
    static boolean mayHaveRun(VmCommands.Parts parts, String vmId, long run) {
        return parts.journal()
                .find(vmId, run)
                .map(entry ->
                        entry.phase() != RunJournal.Phase.STARTING && entry.cause() != EndCause.END_CAUSE_START_FAILED)
                .orElseGet(() -> parts.journal().highestEnded(vmId) >= run);
    }

    private CommandResult start(Command command) {
        StartVm start = command.getStartVm();
        String uuid = DomainXml.uuid(start.getVmId());
        AtomicBoolean begun = new AtomicBoolean();
        CommandResult result;
        try {
            result = vms.startPaused(
                    command,
                    xml -> {
                        begun.set(true);
                        mark(uuid, start.getRun());
                        return SavedComputer.withCpu(xml, start.getMemory().getCpu());
                    },
                    run -> goOn(command, run));
        } finally {
            if (begun.get()) {
                pauses.end(uuid, start.getRun());
            }
        }
        return result.getNothingRunning() && !mayHaveRun(parts, start.getVmId(), start.getRun())
                ? result.toBuilder().setMessage(NOT_RUN + result.getMessage()).build()
                : result;
    }

    private void mark(String uuid, long run) {
        try {
            pauses.begin(uuid, run, true);
        } catch (IOException e) {
            throw new IllegalArgumentException("the agent can't note the start: " + e.getMessage(), e);
        }
    }

    private CommandResult goOn(Command command, LocalRun run) {
        String id = command.getOperationId();
        try {
            try {
                load(id, run, command.getStartVm());
                return Results.done(id);
            } catch (IOException | Hypervisor.Failure | IllegalArgumentException e) {
                String why = "its saved memory can't be loaded: " + e.getMessage()
                        + "; if no host can, power the VM off and discard the memory";
                LOG.warn("VM {} run {}: {}", run.vmId(), run.run(), why);
                LocalRun now = parts.localRuns().find(run.vmId()).orElse(run);
                if (now.run() == run.run()) {
                    parts.ends().kill(now, EndCause.END_CAUSE_START_FAILED, why);
                    if (now.pid() == 0) {
                        parts.ends().gone(now);
                    }
                }
                return Results.failed(id, why).toBuilder()
                        .setNothingRunning(vms.awaitEnd(run))
                        .build();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    /** Throws only while the guest has not run, and will not. */
    private void load(String id, LocalRun run, StartVm start)
            throws IOException, Hypervisor.Failure, InterruptedException {
        String tag = start.getMemory().getTag();
        List<Disk> written = start.getDisksList().stream()
                .filter(disk -> !disk.getReadOnly())
                .toList();
        List<Node> nodes = snapshots.nodes(run.uuid(), FirmwareVolume.guestDisks(written));
        Node memory = nodes.stream()
                .filter(node -> node.snapshots().get(tag) instanceof Inside inside && inside.memoryBytes() > 0)
                .findFirst()
                .orElseThrow(() -> new IOException("no disk holds it"));
        Inside saved = Objects.requireNonNull(memory.snapshots().get(tag));
        for (Node node : nodes) {
            snapshots.stopDiscards(run.uuid(), node);
        }
        jobs.run("snapshot-load", run, tag, memory, nodes);
        if (snapshots.running(run.vmId(), run.run()) == null
                || !parts.journal().enter(run.vmId(), run.run(), RunJournal.Phase.RUNNING)) {
            throw new IOException("the run was stopped meanwhile");
        }
        try {
            if (start.getMemory().getOnce()) {
                forget(
                        id,
                        run,
                        SnapshotWork.newBuilder()
                                .setTag(tag)
                                .addAllDisks(written)
                                .build(),
                        nodes);
            }
        } catch (IOException | Hypervisor.Failure e) {
            LOG.error("VM {} resumes, but its snapshot {} stays in its disks: {}", run.vmId(), tag, e.getMessage());
        }
        clocks.resumed(run, Instant.ofEpochSecond(saved.takenSeconds()), System.nanoTime());
        try {
            parts.hypervisor().resume(run.uuid());
            announce(run);
            growBack(run, FirmwareVolume.guestDisks(written));
        } catch (Hypervisor.Failure e) {
            LOG.warn("VM {} has its memory, and is let run again: {}", run.vmId(), e.getMessage());
        }
    }

    /** So that no manager, whatever its database says, can load it onto disks that the guest has written to since. */
    private void forget(String id, LocalRun run, SnapshotWork work, List<Node> nodes)
            throws IOException, Hypervisor.Failure {
        CommandResult deleted = snapshots.delete(id, run.uuid(), work.getTag(), nodes);
        if (deleted.getOutcome() != Outcome.DONE) {
            throw new IOException(deleted.getMessage());
        }
        flush(run);
        if (snapshots.firmware(run, work) instanceof RunFirmware firmware) {
            firmware.deleteSnapshot(work.getTag());
        }
    }

    /** A snapshot brings its former sizes back. The guest learns of the present ones as of any growth while it runs. */
    private void growBack(LocalRun run, List<Disk> disks) {
        for (Disk disk : disks) {
            try {
                Node node = snapshots.nodes(run.uuid(), List.of(disk)).getFirst();
                if (node.sizeBytes() < disk.getSizeBytes()) {
                    snapshots.resize(run, disk, node);
                }
            } catch (IOException | Hypervisor.Failure | IllegalArgumentException e) {
                LOG.warn("disk {} of VM {} doesn't grow: {}", disk.getVolume(), run.vmId(), e.getMessage());
            }
        }
    }

    /** Switches may still know the guest at its former host. The times are QEMU's own after a live migration. */
    private void announce(LocalRun run) throws Hypervisor.Failure {
        JsonObject rounds = new JsonObject();
        rounds.addProperty("initial", 50);
        rounds.addProperty("max", 550);
        rounds.addProperty("rounds", 5);
        rounds.addProperty("step", 100);
        Qmp.Answer _ = snapshots.qmp(run.uuid()).send("announce-self", rounds);
    }
}
