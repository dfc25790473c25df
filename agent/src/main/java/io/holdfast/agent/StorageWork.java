package io.holdfast.agent;

import io.holdfast.agent.backup.BlockPulls;
import io.holdfast.agent.crosscluster.DiskStreams;
import io.holdfast.agent.datastore.DatastoreCommands;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.libvirt.LibVirtConnection;
import io.holdfast.agent.libvirt.LibVirtMirrors;
import io.holdfast.agent.libvirt.Virsh;
import io.holdfast.agent.link.CommandDesk.Work;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.ceph.CephCommands;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.transfer.Uploads;
import io.holdfast.agent.transfer.VirtV2v;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.live.DiskMirrors;
import io.holdfast.agent.volume.DiskExaminer;
import io.holdfast.agent.volume.DiskInspection;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Command;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/** The parts of the agent that carry out commands about datastores and volumes. */
final class StorageWork {
    private final ExecutorService storageWorkers = Workers.bounded("storage", 4);
    /** A large volume takes minutes to go, and must not keep others from being made. */
    private final ExecutorService deleteWorkers = Workers.bounded("delete", 4);

    private final ExecutorService eraseWorkers = Workers.bounded("erase", 1);
    private final ExecutorService mirrorWorkers = Workers.bounded("mirror", 8);
    private final ExecutorService cephWorkers = Workers.bounded("ceph", 8);
    private final DatastoreCommands datastores;
    private final CephCommands ceph;
    private final DiskInspection disks;
    private final VolumeFiles volumes;
    private final DiskExaminer examiner;
    private final DiskMirrors mirrors;
    private final Uploads uploads;
    private final DiskStreams streams;

    /** @param admitted a leader has welcomed this agent process */
    StorageWork(
            VmCommands.Parts parts,
            LeaseAreas areas,
            WelcomeMemory welcomes,
            LibVirtConnection hypervisor,
            AgentConfiguration configuration,
            boolean kvm,
            BooleanSupplier admitted)
            throws IOException {
        Leases leases = parts.leases();
        Drivers drivers = parts.drivers();
        datastores = new DatastoreCommands(configuration.hostId(), leases, areas, drivers, welcomes::last);
        ceph = new CephCommands(
                configuration.hostId(),
                welcomes::last,
                parts.localRuns()::anyAliveOn,
                id -> admitted.getAsBoolean() && !leases.storageHeld(id));
        disks = new DiskInspection(configuration.hostId(), drivers);
        volumes = new VolumeFiles(disks, () -> welcomes.last().getDatastoresList(), leases);
        examiner = new DiskExaminer(leases, disks, () -> welcomes.last().getDatastoresList());
        mirrors = new DiskMirrors(
                parts, new LibVirtMirrors(hypervisor), volumes::makeTarget, configuration.runDirectory());
        streams = new DiskStreams(volumes, drivers, parts.epochs());
        uploads = new Uploads(
                volumes,
                parts.epochs(),
                Workers.bounded("upload", 4),
                Workers.bounded("copy", 2),
                Workers.bounded("download", 4),
                Workers.bounded("measure", 2),
                new VirtV2v(kvm, Workers.bounded("convert", 1)),
                new BlockPulls(parts, new Virsh(configuration.libvirtUri())));
    }

    Uploads uploads() {
        return uploads;
    }

    DiskStreams streams() {
        return streams;
    }

    /** Needs a thread of its own. */
    Runnable cephReturn() {
        return ceph;
    }

    /** Any other command is refused as unknown. */
    Work work(Command command, Executor diskWorkers, Executor mailWorkers) {
        return switch (command.getKindCase()) {
            case WRITE_MAILBOX, WRITE_WAKE_LETTER -> new Work(mailWorkers, datastores::writeMailbox);
            case PROBE_DATASTORE -> new Work(storageWorkers, datastores::probe);
            case STORAGE -> new Work(diskWorkers, datastores::storage);
            case INSPECT_LUN -> new Work(storageWorkers, DatastoreCommands::inspectLun);
            case CEPH -> new Work(cephWorkers, ceph::carryOut);
            case RESERVATION -> new Work(cephWorkers, datastores::reservation);
            case INSPECT_DISK ->
                new Work(command.getInspectDisk().getMeasure() ? diskWorkers : storageWorkers, disks::inspect);
            case EXAMINE_DISK, MARK_REPLACED -> new Work(storageWorkers, examiner::carryOut);
            case CREATE_VOLUME, MAKE_SEED -> new Work(storageWorkers, volumes::create);
            case DELETE_VOLUME -> new Work(deleteWorkers, volumes::delete);
            case DROP_DRAFTS -> new Work(storageWorkers, streams::dropDrafts);
            case ERASE_VOLUME -> new Work(eraseWorkers, volumes::delete);
            case MIRROR_DISK -> new Work(mirrorWorkers, mirrors::carryOut);
            default -> new Work(Runnable::run, Results::unknownCommand);
        };
    }
}
