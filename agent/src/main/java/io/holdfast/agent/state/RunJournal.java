package io.holdfast.agent.state;

import io.holdfast.protocol.agent.EndCause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every run of a VM that was started here and, for ever, the highest that has ended here (safety argument, section 1:
 * an agent that has reported a run as ended never starts that run or an older one again). On disk, flushed before a
 * change is relied on.
 */
public final class RunJournal {
    /** Of a run. */
    public enum Phase {
        /** Written before QEMU is started: the process may or may not exist. */
        STARTING,
        RUNNING,
        /**
         * Accepted from another host, not let run here yet: if its process is there, it's paused and writes nothing.
         */
        INCOMING,
        /** Accepted from another host; written before it's let run. */
        RELEASED,
        /** Runs here; written before it's handed over to another host. */
        OUTGOING,
        ENDED
    }

    /**
     * @param bootId the boot in which it was started
     * @param acknowledged the manager has stored the end: kept only as memory, not reported
     * @param spentTarget the highest run at another host that this one was to become, whatever came of it; 0: none.
     *     Never tried again
     * @param ownershipIndex where its ownership record lies in each lease area, or {@link #NO_INDEX}
     */
    public record Entry(
            String vmId,
            long run,
            String name,
            List<String> datastores,
            String bootId,
            Phase phase,
            EndCause cause,
            String detail,
            boolean acknowledged,
            long spentTarget,
            int ownershipIndex) {
        public Entry {
            datastores = List.copyOf(datastores);
        }

        /** A run of this boot that hasn't ended. */
        public static Entry open(
                String vmId,
                long run,
                String name,
                Set<String> datastores,
                String bootId,
                Phase phase,
                int ownershipIndex) {
            return new Entry(
                    vmId,
                    run,
                    name,
                    datastores.stream().sorted().toList(),
                    bootId,
                    phase,
                    EndCause.END_CAUSE_NONE,
                    "",
                    false,
                    0,
                    ownershipIndex);
        }

        Entry with(Phase newPhase, EndCause newCause, String newDetail) {
            return new Entry(
                    vmId,
                    run,
                    name,
                    datastores,
                    bootId,
                    newPhase,
                    newCause,
                    newDetail,
                    acknowledged,
                    spentTarget,
                    ownershipIndex);
        }

        Entry asAcknowledged() {
            return new Entry(
                    vmId, run, name, datastores, bootId, phase, cause, detail, true, spentTarget, ownershipIndex);
        }

        Entry guardedOn(Stream<String> leased) {
            List<String> all = leased.distinct().sorted().toList();
            return new Entry(
                    vmId, run, name, all, bootId, phase, cause, detail, acknowledged, spentTarget, ownershipIndex);
        }

        Entry spending(long target) {
            return new Entry(
                    vmId,
                    run,
                    name,
                    datastores,
                    bootId,
                    phase,
                    cause,
                    detail,
                    acknowledged,
                    Math.max(target, spentTarget),
                    ownershipIndex);
        }
    }

    /** The place of the ownership record is unknown, as for a run that an older agent started. */
    public static final int NO_INDEX = -1;

    private static final Logger LOG = LoggerFactory.getLogger(RunJournal.class);

    /** So many acknowledged ends keep their details. Each change rewrites them. */
    private static final int RECENT_ENDS = 1000;

    private static final int LOADED_AT_ONCE = 8000;

    private final RunJournalFile file;
    private final RunArchive archive;
    private final Object writing = new Object();
    private volatile List<Entry> entries;

    public RunJournal(Path stateDirectory) throws IOException {
        file = new RunJournalFile(stateDirectory.resolve("runs"));
        archive = new RunArchive(stateDirectory);
        entries = load();
    }

    /** Never waits for the disk. */
    public List<Entry> entries() {
        return entries;
    }

    /** Runs that have ended and must still be reported. */
    public List<Entry> unacknowledgedEnds() {
        return entries.stream()
                .filter(e -> e.phase() == Phase.ENDED && !e.acknowledged())
                .toList();
    }

    /** The highest run of this VM that has ended here, 0: none. */
    public long highestEnded(String vmId) {
        // The archive is read second, because an end may be moving there.
        long recent = entries.stream()
                .filter(e -> e.vmId().equals(vmId) && e.phase() == Phase.ENDED)
                .mapToLong(Entry::run)
                .max()
                .orElse(0);
        return Math.max(recent, archive.highestEnded(vmId));
    }

    /** False when this run or a higher one has ended here, meanwhile perhaps. */
    public boolean starting(Entry entry) throws IOException {
        synchronized (writing) {
            if (entry.run() <= highestEnded(entry.vmId())) {
                return false;
            }
            List<Entry> next = without(entry.vmId(), entry.run());
            next.add(entry);
            store(next);
            return true;
        }
    }

    /**
     * A run that was stopped before it was ever started here will not be started any more; nothing is reported of it.
     */
    public void neverStart(String vmId, long run, String bootId) throws IOException {
        synchronized (writing) {
            if (run <= highestEnded(vmId) || find(vmId, run).isPresent()) {
                return;
            }
            List<Entry> next = new ArrayList<>(entries);
            next.add(new Entry(
                    vmId,
                    run,
                    "",
                    List.of(),
                    bootId,
                    Phase.ENDED,
                    EndCause.END_CAUSE_COMMANDED,
                    "never started",
                    true,
                    0,
                    NO_INDEX));
            store(next);
        }
    }

    public void running(Entry adopted) throws IOException {
        synchronized (writing) {
            Optional<Entry> known = find(adopted.vmId(), adopted.run());
            if (known.isPresent() && known.get().phase() != Phase.STARTING) {
                return;
            }
            List<Entry> next = without(adopted.vmId(), adopted.run());
            next.add(known.orElse(adopted).with(Phase.RUNNING, EndCause.END_CAUSE_NONE, ""));
            store(next);
        }
    }

    /** Changes the phase of a run that hasn't ended; false when it's not known or has ended. */
    public boolean enter(String vmId, long run, Phase phase) throws IOException {
        synchronized (writing) {
            Optional<Entry> known = find(vmId, run).filter(e -> e.phase() != Phase.ENDED);
            if (known.isEmpty()) {
                return false;
            }
            if (known.get().phase() != phase) {
                List<Entry> next = without(vmId, run);
                next.add(known.get().with(phase, EndCause.END_CAUSE_NONE, ""));
                store(next);
            }
            return true;
        }
    }

    /**
     * A hand-over begins, to become this run at another host. False when the run has ended, or that one or a higher one
     * was tried before.
     */
    public boolean handOver(String vmId, long run, long targetRun) throws IOException {
        synchronized (writing) {
            Optional<Entry> known =
                    find(vmId, run).filter(e -> e.phase() != Phase.ENDED && e.spentTarget() < targetRun);
            if (known.isEmpty()) {
                return false;
            }
            List<Entry> next = without(vmId, run);
            next.add(known.get()
                    .with(Phase.OUTGOING, EndCause.END_CAUSE_NONE, "")
                    .spending(targetRun));
            store(next);
            return true;
        }
    }

    /**
     * The run will not be handed over as this run at another host, or a lower one, from now on. False when it's not
     * known or has ended.
     */
    public boolean spend(String vmId, long run, long targetRun) throws IOException {
        synchronized (writing) {
            Optional<Entry> known = find(vmId, run).filter(e -> e.phase() != Phase.ENDED);
            if (known.isEmpty()) {
                return false;
            }
            if (known.get().spentTarget() < targetRun) {
                List<Entry> next = without(vmId, run);
                next.add(known.get().spending(targetRun));
                store(next);
            }
            return true;
        }
    }

    /** One more datastore's lease guards a run from now on. Throws when the run is not known or has ended. */
    public void guard(String vmId, long run, String datastore) throws IOException {
        changeLeases(vmId, run, leased -> Stream.concat(leased, Stream.of(datastore)));
    }

    /** Of the leases that guard a run, only these go on doing so. Throws as {@link #guard} does. */
    public void keepLeases(String vmId, long run, Set<String> datastores) throws IOException {
        changeLeases(vmId, run, leased -> leased.filter(datastores::contains));
    }

    private void changeLeases(String vmId, long run, UnaryOperator<Stream<String>> how) throws IOException {
        synchronized (writing) {
            Entry known = find(vmId, run)
                    .filter(e -> e.phase() != Phase.ENDED)
                    .orElseThrow(() -> new IOException("the run is not in the host's journal"));
            List<Entry> next = without(vmId, run);
            next.add(known.guardedOn(how.apply(known.datastores().stream())));
            store(next);
        }
    }

    /** Notes the end of a run, also on a full disk. Does nothing when the run is not known or has ended already. */
    public void ended(String vmId, long run, EndCause cause, String detail) {
        synchronized (writing) {
            Optional<Entry> known = find(vmId, run);
            if (known.isEmpty() || known.get().phase() == Phase.ENDED) {
                return;
            }
            List<Entry> next = without(vmId, run);
            next.add(known.get().with(Phase.ENDED, cause, detail));
            storeOrRemember(next);
        }
    }

    /** The manager has stored this end, so the end is reported no more. */
    public void acknowledged(String vmId, long run) {
        synchronized (writing) {
            Optional<Entry> known = find(vmId, run).filter(e -> e.phase() == Phase.ENDED && !e.acknowledged());
            if (known.isEmpty()) {
                return;
            }
            List<Entry> next = without(vmId, run);
            next.add(known.get().asAcknowledged());
            long highest = highestEnded(vmId);
            next.removeIf(e -> e.vmId().equals(vmId) && e.acknowledged() && e.run() < highest);
            storeOrRemember(next);
        }
    }

    public Optional<Entry> find(String vmId, long run) {
        return entries.stream()
                .filter(e -> e.vmId().equals(vmId) && e.run() == run)
                .findFirst();
    }

    private List<Entry> without(String vmId, long run) {
        List<Entry> rest = new ArrayList<>(entries);
        rest.removeIf(e -> e.vmId().equals(vmId) && e.run() == run);
        return rest;
    }

    /**
     * A full disk must not hide the end of a run. Memory is enough here, because the disk still lists the run as open:
     * the next agent finds no process for the run, and ends it again before it takes any command.
     */
    private void storeOrRemember(List<Entry> next) {
        try {
            store(next);
        } catch (IOException e) {
            LOG.error("{} can't be written; ends of runs are reported from memory: {}", file.file(), e.getMessage());
            entries = List.copyOf(next);
        }
    }

    private void store(List<Entry> next) throws IOException {
        archiveOldEnds(next);
        SpareRoom.write(file.file(), () -> file.write(next));
        entries = List.copyOf(next);
    }

    /** An older agent has archived nothing, so its journal may be larger than the heap. */
    private List<Entry> load() throws IOException {
        List<Entry> loaded = new ArrayList<>();
        file.read(entry -> {
            loaded.add(entry);
            if (loaded.size() % LOADED_AT_ONCE == 0) {
                archiveOldEnds(loaded);
            }
        });
        archiveOldEnds(loaded);
        return List.copyOf(loaded);
    }

    /** An end leaves the list only when the archive has it on disk. */
    private void archiveOldEnds(List<Entry> all) {
        List<Entry> ends = all.stream().filter(Entry::acknowledged).toList();
        if (ends.size() < 2 * RECENT_ENDS) {
            return;
        }
        List<Entry> old = ends.subList(0, ends.size() - RECENT_ENDS);
        try {
            archive.add(old);
            all.removeAll(new HashSet<>(old));
        } catch (IOException e) {
            LOG.error("old runs stay in {}, because its archive can't be written: {}", file.file(), e.getMessage());
        }
    }
}
