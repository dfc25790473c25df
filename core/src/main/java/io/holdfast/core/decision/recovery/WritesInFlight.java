package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A proof says that a run sends no more writes. Writes that it has sent may still wait in an array or a network. So the
 * next run waits for the datastore's {@link Datastore#inFlightMillis}, whatever the proof was. An orderly end needs no
 * wait, and neither does a start that has the storage refuse the former writer ({@link FileLockOut}), or a host that a
 * SAN has drained ({@link SanWrites}). A wake waits too: the guest repeats its open writes, and the first copies must
 * not land after later ones.
 */
public final class WritesInFlight {
    /** The process has completed its writes, or has made none. */
    private static final Set<EndCause> ORDERLY =
            Set.of(EndCause.GUEST_SHUTDOWN, EndCause.MIGRATED, EndCause.DISKS_DONE, EndCause.START_FAILED);

    /** A wake that takes longer is worth an alarm. */
    static final int WAKE_MILLIS = 15_000;

    /** Before the key of a volume whose former writer would pass a lock-out. */
    private static final String UNSTOPPABLE = "/unstoppable/";

    /** Before the key of a volume whose only writer was known when this leader took over. */
    private static final String KNOWN = "/known/";

    /** Before the key of a volume that was added during the wait for its whole datastore. */
    private static final String ADDED = "/added/";

    /** After a key, before the name of one of several writers that it waits for. No name has this character. */
    static final char BY = '\0';

    private WritesInFlight() {}

    /** Begins the wait. A null cause means that the end was not the agent's word. */
    public static void ended(StepDraft turn, Placement run, @Nullable EndCause cause) {
        Vm vm = turn.vms().get(run.vm());
        if (vm == null || (cause != null && ORDERLY.contains(cause))) {
            return;
        }
        for (Disk disk : vm.disks()) {
            Datastore datastore = turn.datastores().get(disk.datastore());
            if (datastore == null || disk.readOnly()) {
                continue;
            }
            if (datastore.reserved()) {
                SanWrites.ended(turn, run, datastore, key(datastore, disk));
            } else {
                begin(turn, datastore, key(datastore, disk));
                if (!FileLockOut.stopsWriter(turn, vm, run.host(), disk)) {
                    begin(turn, datastore, UNSTOPPABLE + key(datastore, disk));
                }
            }
        }
    }

    /**
     * A new leader does not know by its own clock when runs have ended, nor which disks a deleted VM had. So the wait
     * begins anew for whole datastores. It spares the disks on a reserved SAN that one run has to itself: that run was
     * placed after the wait for its former writers, and this leader will see its end.
     */
    public static void takeOver(StepDraft turn) {
        resume(turn);
        for (Placement run : turn.placements().values()) {
            if (!run.live()
                    || run.source() != null
                    || turn.moves().containsKey(run.vm())
                    || turn.recoveries.containsKey(run.vm())
                    || !(turn.vms().get(run.vm()) instanceof Vm vm)) {
                continue;
            }
            for (Disk disk : vm.disks()) {
                if (turn.datastores().get(disk.datastore()) instanceof Datastore san
                        && san.reserved()
                        && !disk.readOnly()
                        && !disk.shared()) {
                    begin(turn, san, KNOWN + key(san, disk));
                }
            }
        }
    }

    /** Begins the wait for whole datastores, and spares no disk. */
    public static void resume(StepDraft turn) {
        turn.datastores()
                .values()
                .forEach(datastore -> begin(turn, datastore, datastore.id().value()));
    }

    /** No former run knows a new volume's file, so a VM that runs may get it while its whole datastore waits. */
    public static void added(StepDraft turn, Datastore datastore, Volume volume) {
        String whole = datastore.id().value();
        if (lasts(turn, whole)) {
            turn.inFlightUntil = turn.inFlightUntil.plus(
                    ADDED + key(datastore, volume.file()), Objects.requireNonNull(turn.inFlightUntil.get(whole)));
        }
    }

    /**
     * Begins the wait before a wake. A run's leases cover all that it writes, also the new volume of a disk that moves.
     *
     * @return how long it is; 0: there is none
     */
    static int parked(StepDraft turn, Placement run) {
        Datastore slowest = run.generations().stream()
                .map(lease -> turn.datastores().get(lease.datastore()))
                .filter(datastore -> datastore != null && !FileLockOut.needless(turn, datastore.id()))
                .max(Comparator.comparingInt(Datastore::inFlightMillis))
                .orElse(null);
        if (slowest == null || RetainedWrites.allRetained(turn, run)) {
            return 0;
        }
        begin(turn, slowest, parkedKey(run));
        long wokenNanos = turn.nanos() + 1_000_000L * (slowest.inFlightMillis() + WAKE_MILLIS);
        turn.inFlightUntil = turn.inFlightUntil.plus("/woken" + parkedKey(run), wokenNanos);
        return slowest.inFlightMillis();
    }

    /** Writes of this run from before it was parked may still land. */
    static boolean holdWake(StepDraft turn, Placement run) {
        return lasts(turn, parkedKey(run))
                || run.generations().stream()
                        .anyMatch(lease -> lasts(turn, lease.datastore().value())
                                && !FileLockOut.needless(turn, lease.datastore()));
    }

    static boolean wakeOverdue(StepDraft turn, Placement run) {
        return !lasts(turn, "/woken" + parkedKey(run))
                && turn.nanos() - turn.leases.ledSinceNanos() >= 1_000_000L * WAKE_MILLIS;
    }

    private static String parkedKey(Placement run) {
        return "/parked/" + run.vm().value();
    }

    /** By the clock, because {@link #tick} runs only while VMs are being recovered. */
    static boolean lasts(StepDraft turn, String key) {
        var wait = turn.inFlightUntil.ceilingEntry(key);
        while (wait != null && (wait.getKey().equals(key) || wait.getKey().startsWith(key + BY))) {
            if (wait.getValue() > turn.nanos()) {
                return true;
            }
            wait = turn.inFlightUntil.higherEntry(wait.getKey());
        }
        return false;
    }

    static void begin(StepDraft turn, Datastore datastore, String key) {
        long nanos = datastore.inFlightMillis()
                * (1_000_000L + turn.settings().lease().clockRateErrorPpm());
        if (nanos > 0) {
            turn.inFlightUntil = turn.inFlightUntil.plus(key, turn.nanos() + nanos);
        }
    }

    /** The wait belongs to the volume, under any of its names: another VM may get the disk. */
    private static String key(Datastore datastore, Disk disk) {
        return key(datastore, disk.volume());
    }

    private static String key(Datastore datastore, String volume) {
        VolumeIdentity identity = VolumeIdentity.of(datastore.location(), volume);
        return datastore.id().value() + "/" + (identity == null ? volume : identity.volume());
    }

    static String key(StepDraft turn, Disk disk) {
        return key(Objects.requireNonNull(turn.datastores().get(disk.datastore())), disk);
    }

    /** A host retains no write to these volumes any more. It may have sent the last ones just now. */
    static void released(StepDraft turn, List<String> keys) {
        for (Datastore datastore : turn.datastores().values()) {
            keys.stream()
                    .filter(key -> key.startsWith(datastore.id().value() + "/"))
                    .forEach(key -> begin(turn, datastore, key));
        }
        turn.planDue = true;
    }

    /** Ends the waits that are over. */
    static void tick(StepDraft turn) {
        for (var wait : turn.inFlightUntil.entrySet()) {
            if (wait.getValue() <= turn.nanos()) {
                turn.inFlightUntil = turn.inFlightUntil.minus(wait.getKey());
                turn.planDue = true;
            }
        }
    }

    /** Writes of a former run, also of another VM, may still land on a disk that this VM writes. */
    static boolean possible(StepDraft turn, VmId id) {
        return onAnyDisk(turn, id, (_, _) -> true);
    }

    /** The same for the disks that its partners write too. */
    static boolean possibleOnSharedDisk(StepDraft turn, VmId id) {
        return onAnyDisk(turn, id, (_, disk) -> disk.shared());
    }

    /** The same after this host has locked out the former writers, where it can. */
    static boolean holdStart(StepDraft turn, VmId id, HostId host) {
        return onAnyDisk(
                turn,
                id,
                (vm, disk) -> !FileLockOut.atStart(turn, vm, host, disk) || lasts(turn, UNSTOPPABLE + key(turn, disk)));
    }

    /** Writes of a former run may still land on this volume, which a VM that runs is to get. */
    public static boolean linger(StepDraft turn, Disk disk) {
        return turn.datastores().get(disk.datastore()) instanceof Datastore datastore
                && (lasts(turn, key(datastore, disk))
                        || (hasUnknownWriter(turn, datastore, disk) && !spares(turn, datastore, ADDED, disk)))
                && !FileLockOut.needless(turn, datastore.id());
    }

    /** The wait for the whole datastore lasts, and is not the one of the take-over that has spared this disk. */
    private static boolean hasUnknownWriter(StepDraft turn, Datastore datastore, Disk disk) {
        return lasts(turn, datastore.id().value()) && !spares(turn, datastore, KNOWN, disk);
    }

    /** A mark counts only for the wait during which it was made, and so ends with it. */
    private static boolean spares(StepDraft turn, Datastore datastore, String mark, Disk disk) {
        return Objects.equals(
                turn.inFlightUntil.get(datastore.id().value()), turn.inFlightUntil.get(mark + key(datastore, disk)));
    }

    private static boolean onAnyDisk(StepDraft turn, VmId id, BiPredicate<Vm, Disk> matters) {
        if (!(turn.vms().get(id) instanceof Vm vm)) {
            return false;
        }
        for (Disk disk : vm.disks()) {
            Datastore datastore = turn.datastores().get(disk.datastore());
            if (datastore != null
                    && !disk.readOnly()
                    && (hasUnknownWriter(turn, datastore, disk) || lasts(turn, key(datastore, disk)))
                    && matters.test(vm, disk)
                    && !FileLockOut.needless(turn, datastore.id())) {
                return true;
            }
        }
        return false;
    }
}
