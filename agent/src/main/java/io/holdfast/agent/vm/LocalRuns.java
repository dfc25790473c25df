package io.holdfast.agent.vm;

import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.protocol.agent.Disk;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Every run that lives on this host, or may live: at most one for each VM. The list is kept in memory only, because the
 * self-fence uses it and must never wait for a disk.
 */
public final class LocalRuns {
    private final ConcurrentMap<String, LocalRun> byVm = new ConcurrentHashMap<>();
    private final Map<String, Boolean> diskLimits = new ConcurrentHashMap<>();
    private final AtomicLong deviceChanges = new AtomicLong();
    private final Map<String, Long> leasedNanos = new ConcurrentHashMap<>();
    private final Map<String, Hold> holds = new ConcurrentHashMap<>();
    private final DiskTurns turns = new DiskTurns(this::find);
    private final VmLocks locks = new VmLocks();
    private final Map<String, ReplicaRun> replicas = new ConcurrentHashMap<>();
    private final long startNanos = LibC.bootNanos();

    /** Leases that wait for a hot-added disk. */
    private record Hold(String volume, long untilNanos) {}

    private record ReplicaRun(long run, boolean ready) {}

    /** False when another run of the VM is here already. */
    public boolean add(LocalRun localRun) {
        return byVm.putIfAbsent(localRun.vmId(), localRun) == null;
    }

    public Optional<LocalRun> find(String vmId) {
        return Optional.ofNullable(byVm.get(vmId));
    }

    public Optional<LocalRun> findByUuid(String uuid) {
        return byVm.values().stream().filter(r -> r.uuid().equals(uuid)).findFirst();
    }

    /** Changes a run if it's still here; gives it as it is then. */
    public Optional<LocalRun> change(String vmId, long run, UnaryOperator<LocalRun> how) {
        return Optional.ofNullable(byVm.computeIfPresent(vmId, (id, r) -> r.run() == run ? how.apply(r) : r))
                .filter(r -> r.run() == run);
    }

    /** The process of a run has ended. True once, for the caller that may handle the end. */
    boolean reap(String vmId, long run) {
        AtomicBoolean first = new AtomicBoolean();
        change(vmId, run, r -> {
            first.set(r.phase() != Phase.REAPED);
            return r.in(Phase.REAPED);
        });
        return first.get();
    }

    public void remove(String vmId, long run) {
        byVm.computeIfPresent(vmId, (id, r) -> r.run() == run ? null : r);
    }

    /** The run of a replica stays in the phase STARTING, so nothing takes it for a guest, or parks it. */
    void beginsReplica(LocalRun run) {
        replicas.put(run.vmId(), new ReplicaRun(run.run(), false));
    }

    public boolean isReplica(LocalRun run) {
        return replicas.get(run.vmId()) instanceof ReplicaRun replica && replica.run() == run.run();
    }

    public void replicaIsReady(LocalRun run) {
        replicas.put(run.vmId(), new ReplicaRun(run.run(), true));
    }

    /** It is a replica that takes points. */
    public boolean receives(LocalRun run) {
        return run.lasting() && new ReplicaRun(run.run(), true).equals(replicas.get(run.vmId()));
    }

    public Collection<LocalRun> all() {
        return List.copyOf(byVm.values());
    }

    /** By the address of each PCI or USB device that a run has. */
    public Map<String, LocalRun> deviceHolders() {
        Map<String, LocalRun> holders = new HashMap<>();
        for (LocalRun run : byVm.values()) {
            for (String address : run.devices()) {
                holders.put(address, run);
            }
        }
        return holders;
    }

    public boolean anyAliveOn(String datastoreId) {
        return byVm.values().stream()
                .anyMatch(r -> r.phase() != Phase.REAPED && r.datastores().contains(datastoreId));
    }

    public DiskTurns turns() {
        return turns;
    }

    public VmLocks locks() {
        return locks;
    }

    /** The run of this VM is getting a lease for a disk that moves, or is hot-added. */
    public void leased(String vmId) {
        leasedNanos.put(vmId, LibC.bootNanos());
    }

    /** It counts as getting one until this instant, or until {@link #arrived}. */
    public void awaits(String vmId, Disk disk, long untilNanos) {
        holds.put(vmId, new Hold(disk.getVolume(), untilNanos));
    }

    /** The manager has stored this disk, so it asks for the lease no more. It may have done so until now. */
    public void arrived(String vmId, Disk disk) {
        if (holds.get(vmId) instanceof Hold hold && hold.volume().equals(disk.getVolume())) {
            leased(vmId);
            holds.remove(vmId, hold);
        }
    }

    /** It may have got one since this instant of CLOCK_BOOTTIME, also by a former agent. */
    public boolean leasedSince(String vmId, long nanos) {
        return (holds.get(vmId) instanceof Hold hold && hold.untilNanos() >= nanos)
                || leasedNanos.getOrDefault(vmId, startNanos) >= nanos;
    }

    /** Grows when a guest gets or loses a device. */
    public long deviceChanges() {
        return deviceChanges.get();
    }

    public void devicesChanged() {
        deviceChanges.incrementAndGet();
    }

    void diskLimit(String vmId, boolean has) {
        diskLimits.put(vmId, has);
    }

    /** The runs without a limit on their disks. Only their waits tell how fast the storage is. */
    public List<LocalRun> unlimited() {
        return byVm.values().stream()
                .filter(r -> !diskLimits.getOrDefault(r.vmId(), false))
                .toList();
    }
}
