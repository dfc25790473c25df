package io.holdfast.agent.drill;

import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.vm.FirmwareStart;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the drill copies of this host, and removes what they leave. They end before they fill the scratch folder,
 * where a lack of room would pause other guests. {@link #run} needs a thread of its own.
 */
public final class DrillRuns implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(DrillRuns.class);
    /** Backups give up at half of this. */
    private static final long RESERVE_BYTES = 2L << 30;

    private static final String FULL = "less than 2 GiB is free in " + DrillDisks.SCRATCH + "; make room there";
    private static final long IDLE_MILLIS = 2000;

    private final VmCommands.Parts parts;
    private final VmCommands vms;
    /** Those that this process is starting or serves. */
    private final Set<DrillRun> known = ConcurrentHashMap.newKeySet();

    public DrillRuns(VmCommands.Parts parts, VmCommands vms) {
        this.parts = parts;
        this.vms = vms;
    }

    public static boolean concern(Command command) {
        return command.getStartVm().getDisksList().stream().anyMatch(DrillDisks::is);
    }

    /** QEMU starts paused, on empty overlays: only then has it a folder for the sockets of their snapshots. */
    public CommandResult start(Command asked) {
        StartVm.Builder start = asked.getStartVm().toBuilder();
        if (!start.getDisksList().stream().allMatch(disk -> DrillDisks.is(disk) || disk.getReadOnly())) {
            return vms.start(asked, "a drill copy must write to no volume of a datastore");
        }
        takeOutJournal(start);
        DrillRun drill = new DrillRun(parts, start.getVmId(), start.getRun());
        for (int at = 0; at < start.getDisksCount(); at++) {
            if (DrillDisks.is(start.getDisks(at))) {
                // The overlay has the key of the volume under it.
                String keyId = KeyIds.of(start.getDisks(at).getSnapshot().getVolume());
                start.getDisksBuilder(at)
                        .setVolume(drill.name() + "/" + at + (keyId.isEmpty() ? "" : "." + keyId + ".qcow2"));
            }
        }
        Command command = asked.toBuilder().setStartVm(start).build();
        List<Disk> disks = FirmwareVolume.guestDisks(command.getStartVm().getDisksList()).stream()
                .filter(DrillDisks::is)
                .toList();
        return vms.startPaused(
                command,
                xml -> {
                    layOut(drill, command.getStartVm(), disks);
                    return xml;
                },
                local -> goOn(command.getOperationId(), drill, disks, local));
    }

    /** The journal comes as a disk if its history leads to the point. It is none of the guest's. */
    private static void takeOutJournal(StartVm.Builder start) {
        int at = start.getDisksList().stream().map(Disk::getDiskId).toList().indexOf(ReplicaDisks.JOURNAL);
        if (at >= 0) {
            Disk journal = start.getDisks(at);
            start.removeDisks(at).getDisksBuilderList().stream()
                    .filter(Disk.Builder::hasSnapshot)
                    .forEach(disk -> disk.getSnapshotBuilder().setJournal(journal));
        }
    }

    private void layOut(DrillRun drill, StartVm start, List<Disk> disks) {
        known.add(drill);
        try {
            Files.createDirectories(DrillDisks.SCRATCH);
            if (full()) {
                throw new IllegalArgumentException(FULL);
            }
            drill.layOut(disks);
            if (start.getHardware().getUefi()
                    && FirmwareVolume.among(start.getDisksList()).orElse(null) instanceof Disk firmware
                    && firmware.getSnapshot().hasJournal()) {
                FirmwareStart.prepareDrill(start, parts, new EarlierDisk(parts, firmware).firmware());
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("its overlays can't be made: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException("the agent is being stopped", e);
        }
    }

    private static boolean full() {
        return DrillDisks.SCRATCH.toFile().getUsableSpace() < RESERVE_BYTES;
    }

    private CommandResult goOn(String id, DrillRun drill, List<Disk> disks, LocalRun local) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        serve(drill, disks, begun);
        try {
            try {
                begun.get();
                return Results.done(id);
            } catch (ExecutionException e) {
                String why = "the replica's point can't be read: "
                        + Objects.requireNonNull(e.getCause()).getMessage();
                drill.kill(EndCause.END_CAUSE_START_FAILED, why);
                drill.here().filter(now -> now.pid() == 0).ifPresent(parts.ends()::gone);
                return Results.failed(id, why).toBuilder()
                        .setNothingRunning(vms.awaitEnd(local))
                        .build();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    private void serve(DrillRun drill, List<Disk> disks, CompletableFuture<?> begun) {
        Thread.ofPlatform().daemon().name("drill-copy").start(() -> {
            try {
                drill.serve(disks, begun);
            } catch (IOException | Hypervisor.Failure | InterruptedException | RuntimeException e) {
                if (!begun.completeExceptionally(e)) {
                    LOG.warn("drill copy {} is not served, which is tried again: {}", drill.name(), e.toString());
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS));
                    known.remove(drill);
                }
            }
        });
    }

    @Override
    public void run() {
        try {
            while (true) {
                DrillRun.all(parts).forEach(this::look);
                known.removeIf(DrillRun::ended);
                if (!known.isEmpty() && full()) {
                    known.forEach(DrillRuns::giveWay);
                }
                Thread.sleep(known.isEmpty() ? IDLE_MILLIS : DrillRun.LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One that is being started looks at the room itself. */
    private static void giveWay(DrillRun drill) {
        if (drill.here()
                .filter(local -> local.phase() != LocalRun.Phase.STARTING)
                .isPresent()) {
            drill.kill(EndCause.END_CAUSE_CRASHED, FULL);
        }
    }

    private void look(DrillRun drill) {
        try {
            if (drill.ended()) {
                TpmStore.deleteTree(drill.folder());
            } else if (drill.here().isPresent() && known.add(drill)) {
                serve(
                        drill,
                        drill.disks().orElseThrow(() -> new IOException("the agent has restarted during its start")),
                        CompletableFuture.completedFuture(null));
            }
        } catch (IOException e) {
            LOG.warn("{}: {}", drill.folder(), e.getMessage());
            drill.kill(EndCause.END_CAUSE_CRASHED, String.valueOf(e.getMessage()));
        }
    }
}
