package io.holdfast.core.volumes;

import io.holdfast.core.dates.WallDates;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What all writable disks of a VM held at one instant. It lies inside the disks' own QCOW2 files, under the name
 * {@link #tag}. So a VM always starts from the files that it has, whatever became of a snapshot.
 *
 * @param name for people; one snapshot of a VM has it
 * @param disks that it covers, as they were
 * @param takenWallMillis when it was asked for
 * @param inRun a run of its own works on it, for the VM is off: see {@link Work}
 * @param frozen the guest's file systems were frozen for it, so that programs find their files whole
 * @param problem why the last work on it broke off; empty: it did not
 * @param displayName its name as people write it; empty: it has only its name
 * @param rank orders the snapshots of a VM, also where a wrong clock has dated one; 0: its date does
 * @param settings of its VM when it was taken; null: an older version took it, or it was found on the storage
 * @param memory of its guest; null: it holds only the disks
 * @param history null: a revert to it reaches no other instant
 */
@RecordBuilder
public record Snapshot(
        SnapshotId id,
        VmId vm,
        String name,
        List<Disk> disks,
        long takenWallMillis,
        Stage stage,
        boolean inRun,
        boolean frozen,
        String problem,
        String displayName,
        String description,
        long rank,
        @Nullable Settings settings,
        @Nullable Memory memory,
        @Nullable ReplicaHistory history)
        implements SnapshotBuilder.With {
    /** Its id follows this in its {@link #tag}. */
    public static final String TAG_PREFIX = "holdfast-";

    /** The oldest first. */
    public static final Comparator<Snapshot> IN_ORDER =
            Comparator.comparingLong(Snapshot::rankOrDate).thenComparing(Snapshot::id);

    public Snapshot {
        disks = List.copyOf(disks);
    }

    /** One without a rank and without settings. */
    public Snapshot(
            SnapshotId id,
            VmId vm,
            String name,
            List<Disk> disks,
            long takenWallMillis,
            Stage stage,
            boolean inRun,
            boolean frozen,
            String problem,
            String displayName,
            String description) {
        this(
                id,
                vm,
                name,
                disks,
                takenWallMillis,
                stage,
                inRun,
                frozen,
                problem,
                displayName,
                description,
                0,
                null,
                null,
                null);
    }

    private long rankOrDate() {
        return WallDates.rank(rank, takenWallMillis);
    }

    /** This snapshot as the newest of its VM. */
    public Snapshot after(Collection<Snapshot> all) {
        long highest = all.stream()
                .filter(other -> other.vm.equals(vm))
                .mapToLong(Snapshot::rankOrDate)
                .max()
                .orElse(0);
        long next = WallDates.rankAfter(highest, takenWallMillis);
        return with().rank(next).build();
    }

    /** This snapshot with the settings that its VM has now. */
    public Snapshot withSettingsOf(Vm owner) {
        Settings now = new Settings(owner.cpuCores(), owner.memoryBytes(), owner.hardware(), owner.nics());
        return with().settings(now).build();
    }

    /** This snapshot with another word about its memory. */
    public Snapshot with(@Nullable Memory other) {
        return with().memory(other).build();
    }

    /** For a revert to the last point of its history up to this instant; 0: to itself. */
    public Snapshot upTo(long wallMillis) {
        return history == null ? this : withHistory(history.wanting(wallMillis));
    }

    /** Whether {@link #upTo} finds a point. */
    public boolean reaches(long wallMillis) {
        return wallMillis == 0 || (history != null && history.firstWallMillis() <= wallMillis);
    }

    /** Those that a guest has after a revert. */
    public List<Disk> revertedDisks() {
        return history == null ? disks : disks.stream().filter(history::has).toList();
    }

    /** Its volumes stay as long as it does. */
    public boolean holdsVolumes() {
        return stage != Stage.DELETING && stage != Stage.KEPT;
    }

    /** A guest can go on from it. */
    public boolean holdsMemory() {
        return memory != null && !memory.cpu().isEmpty();
    }

    /** Its VM is suspended: the next guest goes on from its memory. */
    public boolean due() {
        return stage == Stage.READY && memory != null && memory.dueAfterRun() > 0;
    }

    /** It was asked for to suspend its VM. */
    public boolean suspends() {
        return memory != null && memory.suspend();
    }

    /** This snapshot as an ordinary one, whose memory no start loads by itself. */
    public Snapshot shelved() {
        return memory == null ? this : with(memory.shelved());
    }

    /** The computer that the guest saw. */
    public record Settings(int cpuCores, long memoryBytes, Hardware hardware, List<Nic> nics) {
        public Settings {
            nics = List.copyOf(nics);
        }
    }

    /** How far it is. */
    public enum Stage {
        /** It is being taken. Nobody can go back to it yet. */
        CREATING,
        READY,
        /** The VM's disks are being taken back to it. The VM cannot run before that is done. */
        REVERTING,
        /** Nobody can go back to it any more; its space is being given back. */
        DELETING,
        /** Its VM is deleted. It stays whole in its volumes, for a VM that takes them over. */
        KEPT
    }

    /**
     * What a run is to do to the disks of a VM that is off, in place of running its guest. Only a run may write to a
     * VM's disks (safety argument, section 1), so this is one: with a placement, leases and proofs like any other.
     *
     * @param history into which a revert goes on; null: it does not
     */
    public record Work(
            Stage stage,
            String tag,
            List<Disk> disks,
            @Nullable ReplicaHistory history) {
        public Work(Stage stage, String tag, List<Disk> disks) {
            this(stage, tag, disks, null);
        }

        public Work {
            disks = List.copyOf(disks);
        }
    }

    /** Its name inside the disks' files. */
    public String tag() {
        return TAG_PREFIX + id;
    }

    /** The VM's own host takes or deletes it now. */
    public boolean busy() {
        return (stage == Stage.CREATING || stage == Stage.DELETING) && !inRun && problem.isEmpty();
    }

    /** What is to be done for it now. Never to a disk that its VM has no more: that may be another VM's. */
    public Work work(Vm owner) {
        boolean reverts = stage == Stage.REVERTING;
        List<Disk> its = (reverts ? revertedDisks() : disks)
                .stream()
                        .filter(disk -> owner.disks().stream()
                                .anyMatch(has -> disk.sameVolume(has)
                                        && !(has.readOnly() && owner.id().equals(vm))))
                        .toList();
        return new Work(
                stage, tag(), its, reverts && history != null && history.wantedWallMillis() != 0 ? history : null);
    }

    /** What people call it. */
    public String title() {
        return displayName.isEmpty() ? name : displayName;
    }

    /** This snapshot with other words about it. */
    public Snapshot described(String otherName, String otherText) {
        return with().displayName(otherName).description(otherText).build();
    }

    /** Begins to be something else. */
    public Snapshot to(Stage next, boolean byRun) {
        return with().stage(next).inRun(byRun).problem("").build();
    }

    /** It can be gone back to. */
    public Snapshot ready(boolean withFrozenGuest) {
        return with().stage(Stage.READY)
                .inRun(false)
                .frozen(withFrozenGuest)
                .problem("")
                .build();
    }

    /** It lies in these disks alone. */
    public Snapshot onlyIn(List<Disk> left) {
        return with().disks(left).build();
    }

    /** Says why the work on it fails. */
    public Snapshot because(String why) {
        return with().problem(why).build();
    }

    /** The work on it broke off. */
    public Snapshot brokenOff(String why) {
        return with().inRun(false).problem(why).build();
    }

    /** For the VM that takes its volumes over. */
    public Snapshot ownedBy(VmId other) {
        return with().vm(other).build();
    }
}
