package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.nfs.DirectRequests;
import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.FrozenRun;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dead guests whose processes live on until an NFS server has answered their retained writes
 * (docs/decisions/nfs.md). Of one with disks on several datastores it proves that no other write is left. Then the
 * watchdog may be fed, and the VM may restart although the host keeps its other leases.
 *
 * <p>It has a thread of its own, and questions never wait for it.
 */
final class KilledGuests implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(KilledGuests.class);
    private static final long ROUND_NANOS = 100_000_000;
    /** A listing takes a system call for each descriptor, so a living guest gets one in so many rounds. */
    private static final int ROUNDS_BETWEEN_LISTINGS = 20;

    /** A guest that has disks on several datastores, of which one retains. */
    private final class Followed {
        final DirectRequests files = new DirectRequests(threads);
        int rounds;

        @Nullable
        Future<Void> question;

        /** The datastores whose files were left out of the question. */
        List<String> retained = List.of();
    }

    private final Supplier<Welcome> welcome;
    private final NfsRequests nfs;
    private final QueuedWrites queued;
    private final Supplier<FileWrites.Mounts> mounts;
    private final Executor threads;
    private final Runnable post;
    /** The processes that the agent has announced as parkable, also if it has begun to kill them since. */
    private final Set<ProcessId> guests = ConcurrentHashMap.newKeySet();

    private final Map<ProcessId, Followed> followed = new HashMap<>();
    private final Map<ProcessId, FrozenRun> proven = new ConcurrentHashMap<>();
    private volatile List<GuardedRun> listed = List.of();

    /**
     * @param threads see {@link DirectRequests}
     * @param post publishes {@link #list}
     */
    KilledGuests(
            Supplier<Welcome> welcome,
            StorageSockets sockets,
            NfsRequests nfs,
            Supplier<FileWrites.Mounts> mounts,
            Executor threads,
            Runnable post) {
        this.welcome = welcome;
        this.nfs = nfs;
        queued = new QueuedWrites(welcome, sockets, QueuedWrites.ofKernel(nfs));
        this.mounts = mounts;
        this.threads = threads;
        this.post = post;
    }

    /** Notes the guests among these runs, and forgets the processes that are not among them. */
    void review(List<GuardedRun> all) {
        all.stream().filter(GuardedRun::getParkable).map(GuardedRun::getProcess).forEach(guests::add);
        guests.retainAll(all.stream().map(GuardedRun::getProcess).collect(Collectors.toSet()));
        listed = all;
    }

    /** Whether it is a dead guest whose only writes without a lease are retained ones. */
    boolean silent(GuardedRun run, Predicate<String> leaseHeld) {
        FrozenRun proof = proven.get(run.getProcess());
        Predicate<String> drained = id -> proof != null
                && proof.getRun().getDatastoresList().contains(id)
                && !proof.getRetainedList().contains(id);
        return guests.contains(run.getProcess())
                && run.getDatastoresList().stream()
                        .allMatch(drained.or(leaseHeld).or(nfs::retains))
                && QemuProcesses.dying(run.getProcess().getPid());
    }

    /** Those that have no write left but retained ones. */
    List<FrozenRun> list() {
        return List.copyOf(proven.values());
    }

    @Override
    public void run() {
        while (!Thread.interrupted()) {
            try {
                round();
            } catch (RuntimeException e) {
                LOG.error("the look at dead guests failed; it's tried again", e);
            }
            LockSupport.parkNanos(ROUND_NANOS);
        }
    }

    void round() {
        Map<ProcessId, GuardedRun> wanted = withSeveralDatastores();
        followed.entrySet().removeIf(each -> {
            boolean gone = !wanted.containsKey(each.getKey());
            if (gone) {
                each.getValue().files.close();
                queued.forget(each.getKey());
            }
            return gone;
        });
        boolean changed = proven.keySet().retainAll(wanted.keySet());
        FileWrites.Mounts table = mounts.get();
        List<GuardedRun> quiet = new ArrayList<>();
        wanted.forEach((process, run) -> {
            try {
                if (!proven.containsKey(process)
                        && quiet(run, followed.computeIfAbsent(process, _ -> new Followed()), table)) {
                    quiet.add(run);
                }
            } catch (IOException noProof) {
                // It counts as a writer until it is gone, or a later round finds the proof.
            }
        });
        for (GuardedRun run : quiet.isEmpty() ? quiet : queued.ended(quiet, (_, _) -> {})) {
            if (followed.get(run.getProcess()) instanceof Followed guest) {
                proven.put(
                        run.getProcess(),
                        FrozenRun.newBuilder()
                                .setRun(run)
                                .addAllRetained(guest.retained)
                                .build());
                changed = true;
            }
        }
        if (changed) {
            post.run();
        }
    }

    /** A run is listed twice, and each listing may name other datastores. */
    private Map<ProcessId, GuardedRun> withSeveralDatastores() {
        Map<ProcessId, GuardedRun> whole = new HashMap<>();
        for (GuardedRun run : listed) {
            if (guests.contains(run.getProcess())) {
                whole.merge(
                        run.getProcess(),
                        run,
                        (first, second) -> first.toBuilder()
                                .addAllDatastores(second.getDatastoresList().stream()
                                        .filter(id -> !first.getDatastoresList().contains(id))
                                        .toList())
                                .build());
            }
        }
        whole.values()
                .removeIf(run -> run.getDatastoresCount() < 2
                        || run.getDatastoresList().stream().noneMatch(nfs::retains));
        return whole;
    }

    /** Whether the guest is dead, and no file, device or open connection has a write of it that is not retained. */
    private boolean quiet(GuardedRun run, Followed guest, FileWrites.Mounts table) throws IOException {
        FrozenProcess process =
                new FrozenProcess(run.getProcess().getPid(), run.getProcess().getStartTicks());
        List<String> retained =
                run.getDatastoresList().stream().filter(nfs::retains).toList();
        List<Datastore> others = nfs.among(run.getDatastoresList()).stream()
                .filter(export -> !retained.contains(export.getDatastoreId()))
                .toList();
        if (!QemuProcesses.dying(process.pid())) {
            if (!others.isEmpty() && guest.rounds++ % ROUNDS_BETWEEN_LISTINGS == 0) {
                guest.files.follow(process, toAsk(process.descriptors(), retained, table));
            }
            return false;
        }
        if (!(process.lastDescriptors().orElse(null) instanceof FrozenProcess.Descriptors open)) {
            return false;
        }
        if (guest.question == null) {
            for (Datastore export : others) {
                if (!table.onNfs(Drivers.of(export).sourceFolder())) {
                    return false;
                }
            }
            guest.question = guest.files.ended(toAsk(open, retained, table).values());
            guest.retained = retained;
        }
        return guest.question.state() == Future.State.SUCCESS
                && FrozenProcess.drained(open.blockDevices())
                && !StorageSockets.holdData(open, Drivers.ports(welcome.get(), run.getDatastoresList()));
    }

    /** The written files whose requests may wait for a server, and must not remain. */
    private Map<Integer, String> toAsk(FrozenProcess.Descriptors open, List<String> retained, FileWrites.Mounts table)
            throws IOException {
        List<Datastore> exports = nfs.among(retained);
        Map<Integer, String> files = new HashMap<>();
        for (Map.Entry<Integer, String> file : open.writtenFiles().entrySet()) {
            String path = file.getValue();
            if (table.waitsForServer(path)
                    && exports.stream()
                            .noneMatch(
                                    export -> path.startsWith(Drivers.of(export).sourceFolder() + "/"))) {
                if (!table.onNfs(path)) {
                    throw new IOException("it writes " + path + ", which is not on NFS");
                }
                files.put(file.getKey(), path);
            }
        }
        return files;
    }
}
