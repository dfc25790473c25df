package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.nfs.DirectRequests;
import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.Freezer;
import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The killed guests that live on until an NFS server has answered their retained writes (docs/decisions/nfs.md). Such a
 * guest is as silent as a parked one if it has no write under way to any other export. A dying process can't be asked,
 * so a guest with disks on both kinds of export is frozen and asked before its kill.
 *
 * <p>Only the thread of the {@link SelfFence} changes anything.
 */
final class KilledGuests {
    /** How long a kill waits for the guest's threads to reach the freezer. It is well within K of every profile. */
    private static final long FREEZING_NANOS = 200_000_000;

    /** @param ended succeeds when the guest has no write left to these datastores */
    private record Question(List<String> datastores, Future<Void> ended) {}

    private final NfsRequests nfs;
    private final Supplier<FileWrites.Mounts> mounts;
    private final Executor threads;
    private final LongSupplier bootNanos;
    /** The processes that the agent has announced as parkable, also if it has begun to kill them since. */
    private final Set<ProcessId> guests = ConcurrentHashMap.newKeySet();

    private final Map<ProcessId, Long> frozenSince = new HashMap<>();
    private final Map<ProcessId, Question> questions = new ConcurrentHashMap<>();

    /** {@code threads} needs one for each guest, because a question lasts as long as a write hangs. */
    KilledGuests(NfsRequests nfs, Supplier<FileWrites.Mounts> mounts, Executor threads, LongSupplier bootNanos) {
        this.nfs = nfs;
        this.mounts = mounts;
        this.threads = threads;
        this.bootNanos = bootNanos;
    }

    /** Notes the guests among these runs, and forgets the processes that are not among them. */
    void review(List<GuardedRun> all) {
        all.stream().filter(GuardedRun::getParkable).map(GuardedRun::getProcess).forEach(guests::add);
        guests.retainAll(all.stream().map(GuardedRun::getProcess).collect(Collectors.toSet()));
        frozenSince.keySet().retainAll(guests);
        questions.keySet().retainAll(guests);
    }

    /** Whether it is a killed guest whose only writes without a lease are retained ones. */
    boolean silent(GuardedRun run, Predicate<String> leaseHeld) {
        List<String> proven = questions.get(run.getProcess()) instanceof Question question
                        && question.ended().state() == Future.State.SUCCESS
                ? question.datastores()
                : List.of();
        return guests.contains(run.getProcess())
                && run.getDatastoresList().stream()
                        .allMatch(id -> leaseHeld.test(id) || nfs.retains(id) || proven.contains(id))
                && QemuProcesses.dying(run.getProcess().getPid());
    }

    /**
     * Gives those of these runs that are to be killed now. The others are frozen, and must be named again soon. It
     * never waits. Each run must name all its datastores.
     */
    List<GuardedRun> readyToKill(List<GuardedRun> doomed) {
        FileWrites.Mounts table = mounts.get();
        Set<ProcessId> waiting = new HashSet<>();
        Set<ProcessId> seen = new HashSet<>();
        for (GuardedRun run : doomed) {
            try {
                if (seen.add(run.getProcess()) && !askedIfNeeded(run, table)) {
                    waiting.add(run.getProcess());
                }
            } catch (IOException noProof) {
                // It counts as a writer until it is gone.
            }
        }
        return doomed.stream()
                .filter(run -> !waiting.contains(run.getProcess()))
                .toList();
    }

    /** False: a thread has not reached the freezer yet. */
    private boolean askedIfNeeded(GuardedRun run, FileWrites.Mounts table) throws IOException {
        ProcessId id = run.getProcess();
        if (!guests.contains(id) || questions.containsKey(id) || QemuProcesses.dying(id.getPid())) {
            return true;
        }
        List<String> retainedFolders = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Datastore export : nfs.among(run.getDatastoresList())) {
            String folder = export.getSharedPath().getPath();
            if (nfs.retains(export.getDatastoreId())) {
                retainedFolders.add(folder + "/");
            } else if (!nfs.cancels(export.getDatastoreId()) && table.onNfs(folder)) {
                others.add(export.getDatastoreId());
            }
        }
        if (retainedFolders.isEmpty() || others.isEmpty()) {
            return true;
        }
        long since = frozenSince.computeIfAbsent(id, _ -> bootNanos.getAsLong());
        Freezer.freeze(id.getPid(), id.getStartTicks());
        FrozenProcess process = new FrozenProcess(id.getPid(), id.getStartTicks());
        Map<Integer, String> written = process.descriptors().writtenFiles();
        Map<Integer, String> asked = new HashMap<>(written);
        asked.values().removeIf(path -> retainedFolders.stream().anyMatch(path::startsWith));
        Set<Integer> retained = new HashSet<>(written.keySet());
        retained.removeAll(asked.keySet());
        // The listing is final only if no thread has changed it on its way to the freezer.
        if (!process.stillOrWaitingFor(retained)
                || !process.descriptors().writtenFiles().equals(written)) {
            return bootNanos.getAsLong() - since >= FREEZING_NANOS;
        }
        Future<Void> ended = DirectRequests.ended(process, asked, table, threads);
        // Somebody else's kill may have taken its descriptors away while they were listed.
        if (!QemuProcesses.dying(id.getPid())) {
            questions.put(id, new Question(others, ended));
        }
        return true;
    }
}
