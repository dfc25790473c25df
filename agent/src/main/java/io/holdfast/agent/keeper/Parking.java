package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.DyingProcesses;
import io.holdfast.agent.system.Freezer;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs that are frozen because they have lost a lease (docs/decisions/parking.md). A run is listed before it is
 * frozen, and counts as parked only after the proof. So the keeper may die at any instant, and the next one goes on
 * from the list. Only the thread of the {@link SelfFence} changes anything; questions never wait.
 *
 * <p>A large run on NFS that can't be parked gets the same proof before its kill, and never counts as parked.
 */
final class Parking {
    private static final Logger LOG = LoggerFactory.getLogger(Parking.class);

    /** @param sinceNanos when this keeper began to freeze it */
    private record Entry(GuardedRun run, boolean parked, long sinceNanos) {
        FrozenProcess process() {
            return new FrozenProcess(run.getProcess().getPid(), run.getProcess().getStartTicks());
        }
    }

    private final Supplier<Welcome> welcome;
    private final StorageSockets sockets;
    private final NfsRequests nfs;
    private final FileWrites files = new FileWrites();
    private final QueuedWrites queued;
    private final Runnable post;
    private final LongSupplier bootNanos;
    private final Map<ProcessId, Entry> entries = new ConcurrentHashMap<>();

    /** {@code post} publishes {@link #list}. {@code former} is the list of the keeper before. */
    Parking(
            List<FrozenRun> former,
            Supplier<Welcome> welcome,
            StorageSockets sockets,
            NfsRequests nfs,
            Runnable post,
            LongSupplier bootNanos) {
        this.welcome = welcome;
        this.sockets = sockets;
        this.nfs = nfs;
        queued = new QueuedWrites(welcome, sockets, QueuedWrites.ofKernel(nfs));
        this.post = post;
        this.bootNanos = bootNanos;
        former.forEach(each -> put(each.getRun(), each.getParked()));
    }

    private void put(GuardedRun run, boolean parked) {
        Entry entry = new Entry(run, parked, bootNanos.getAsLong());
        entries.put(run.getProcess(), entry);
        files.forget(entry.process());
    }

    List<FrozenRun> list() {
        return entries.values().stream()
                .map(each -> FrozenRun.newBuilder()
                        .setRun(each.run())
                        .setParked(each.parked())
                        .build())
                .toList();
    }

    /** It is frozen, or is being frozen or thawed. */
    boolean holds(GuardedRun run) {
        return entries.containsKey(run.getProcess());
    }

    /** It is no writer. */
    boolean parked(GuardedRun run) {
        Entry entry = entries.get(run.getProcess());
        return entry != null && entry.parked();
    }

    /** Whether it can be proven of this run that no write is under way. */
    boolean possible(GuardedRun run) {
        return run.getParkable() && provable(run);
    }

    /** Whether it would outlast the watchdog if it were killed while the kernel holds its writes to NFS. */
    boolean freezesBeforeKill(GuardedRun run) {
        return !parked(run)
                && !nfs.among(run.getDatastoresList()).isEmpty()
                && provable(run)
                && DyingProcesses.endsSlowly(run.getProcess());
    }

    private boolean provable(GuardedRun run) {
        List<String> others = new ArrayList<>(run.getDatastoresList());
        if (nfs.inUse() || parked(run)) {
            nfs.among(run.getDatastoresList()).forEach(export -> others.remove(export.getDatastoreId()));
        }
        return run.getProcess().getPid() != 0 && Drivers.writesNoFile(welcome.get(), others);
    }

    /**
     * Takes the next step with each of these runs. Gives those that can't be parked, and must be killed.
     *
     * @param proven is told first of each of those whose writes have ended
     */
    List<GuardedRun> park(List<GuardedRun> runs, Consumer<GuardedRun> proven) {
        runs.stream()
                .filter(run -> !holds(run))
                .forEach(run -> put(run.toBuilder().clearWake().build(), false));
        post.run();
        List<GuardedRun> failed = new ArrayList<>();
        List<String> troubles = new ArrayList<>();
        List<GuardedRun> done = new ArrayList<>();
        // All are frozen before the first is looked at.
        for (GuardedRun run : runs) {
            try {
                Freezer.freeze(run.getProcess().getPid(), run.getProcess().getStartTicks());
            } catch (IOException e) {
                failed.add(run);
                troubles.add(run.getVmId() + ": " + e);
            }
        }
        for (GuardedRun run : runs) {
            Entry entry = entries.get(run.getProcess());
            if (entry == null || failed.contains(run)) {
                continue;
            }
            try {
                if (!quiet(entry)) {
                    continue;
                }
                if (run.getParkable() && entry.run().getParkable()) {
                    put(entry.run(), true);
                    done.add(run);
                } else {
                    proven.accept(run);
                    failed.add(run);
                }
            } catch (IOException e) {
                if (overdue(entry)) {
                    failed.add(run);
                    troubles.add(run.getVmId() + ": " + e);
                }
            }
        }
        post.run();
        if (!done.isEmpty() || !troubles.isEmpty()) {
            // A log can hang, and the failed ones are not killed yet.
            Thread.ofPlatform().daemon().name("parking-log").start(() -> {
                done.forEach(run -> LOG.warn("VM {} run {} is parked: a lease is lost", run.getVmId(), run.getRun()));
                troubles.forEach(trouble -> LOG.warn("a VM can't be parked: {}", trouble));
            });
        }
        return failed;
    }

    /**
     * False while the kernel still holds a write. A kill would not end that write sooner, so the run stays frozen, and
     * the watchdog goes hungry as for a killed one.
     *
     * @throws IOException it can't be told, or a kill may help
     */
    private boolean quiet(Entry entry) throws IOException {
        FrozenProcess process = entry.process();
        boolean still = process.still();
        sockets.reset(
                entry.run().getProcess(),
                Drivers.ports(welcome.get(), entry.run().getDatastoresList()));
        process.resetConnections();
        boolean drained = FrozenProcess.drained(entry.run().getParkable() ? process.devices() : process.blockDevices());
        List<Datastore> exports = nfs.among(entry.run().getDatastoresList());
        if (!still && !onBlockDevice(entry.run()) && exports.isEmpty() && process.stuck()) {
            throw new IOException("a thread does not come back from the kernel");
        }
        if (!still) {
            files.forget(process);
        }
        boolean writes = !still || !drained || (!exports.isEmpty() && files.remain(process, exports));
        // A kill may have taken its descriptors away while they were listed.
        if (writes || QemuProcesses.dying(process.pid())) {
            queued.forget(entry.run().getProcess());
            return false;
        }
        return !queued.remain(entry.run());
    }

    private boolean onBlockDevice(GuardedRun run) {
        return welcome.get().getDatastoresList().stream()
                .filter(datastore -> Drivers.of(datastore).abilities().blockDevices())
                .anyMatch(datastore -> run.getDatastoresList().contains(datastore.getDatastoreId()));
    }

    private boolean overdue(Entry entry) {
        return bootNanos.getAsLong() - entry.sinceNanos()
                >= welcome.get().getLease().getKillMillis() * 1_000_000L;
    }

    /**
     * Forgets the processes that are gone, and no longer listed. A parked one that somebody has thawed is a writer
     * again.
     */
    void review(List<GuardedRun> listed) {
        for (Entry entry : entries.values()) {
            FrozenProcess process = entry.process();
            if (QemuProcesses.startTicks(process.pid()).orElse(-1L) != process.startTicks()) {
                if (listed.stream()
                        .map(GuardedRun::getProcess)
                        .noneMatch(entry.run().getProcess()::equals)) {
                    entries.remove(entry.run().getProcess());
                    files.forget(process);
                    queued.forget(entry.run().getProcess());
                }
            } else if (entry.parked()
                    && !Freezer.frozen(process.pid(), process.startTicks())
                    && !QemuProcesses.dying(process.pid())) {
                put(entry.run(), false);
            }
        }
    }

    /**
     * Thaws a parked run if its leases hold. The run counts as a writer before they are asked: either their loss is
     * seen here, or no later generation begins.
     */
    void wake(GuardedRun run, BooleanSupplier leasesHold) {
        if (!parked(run) || !leasesHold.getAsBoolean()) {
            return;
        }
        put(run.toBuilder().clearWake().build(), false);
        post.run();
        if (leasesHold.getAsBoolean()) {
            try {
                Freezer.thaw(run.getProcess().getPid(), run.getProcess().getStartTicks());
                entries.remove(run.getProcess());
                post.run();
                LOG.info("VM {} run {} is woken", run.getVmId(), run.getRun());
            } catch (IOException e) {
                LOG.error("VM {} run {} can't be thawed, and is parked again", run.getVmId(), run.getRun(), e);
            }
        }
    }
}
