package io.holdfast.simulator.world;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What really happens, whatever anybody believes: who can write which VM's disks. Tells the invariants. */
public final class Truth {
    /** What others may want to know besides the invariants. A parked guest is down. */
    public interface Listener {
        default void hostPower(SimHost host, boolean on) {}

        default void vmUp(SimProcess process, SimHost host) {}

        default void vmDown(SimProcess process, SimHost host) {}

        default void vmRunning(SimProcess process, SimHost host) {}
    }

    /** A process that can write, or whose last writes may still land. */
    private record Writer(SimProcess process, SimHost host, boolean flying) {}

    private final World world;
    private final List<Invariant> invariants;
    private final List<Listener> listeners = new ArrayList<>();
    private final TreeMap<VmId, List<Writer>> writers = new TreeMap<>();

    /**
     * Runs on Ceph that were cut short. Their operations may wait in an OSD for any time, until they are blocklisted.
     */
    private final Map<VmId, SimProcess> queued = new TreeMap<>();

    Truth(World world, List<Invariant> invariants) {
        this.world = world;
        this.invariants = List.copyOf(invariants);
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Hosts with a process of this VM that can write, or with writes of it in flight. */
    public List<String> writersOf(VmId vm) {
        return writersUpTo(vm, Long.MAX_VALUE);
    }

    /** The same without the runs after this one. */
    public List<String> writersUpTo(VmId vm, long run) {
        return writers(vm, process -> process.run <= run);
    }

    /** The same without this process, whose own writes may be in flight when its host is let in again. */
    public List<String> writersBeside(SimProcess one) {
        List<String> all = new ArrayList<>(writers(one.vm.id(), process -> process != one));
        if (queued.get(one.vm.id()) instanceof SimProcess former && former.run < one.run) {
            all.add("run " + former.run + " (queued in Ceph)");
        }
        return all;
    }

    private List<String> writers(VmId vm, Predicate<SimProcess> counts) {
        return writers.getOrDefault(vm, List.of()).stream()
                .filter(writer -> counts.test(writer.process))
                .map(writer -> writer.host.id + (writer.flying ? " (in flight)" : ""))
                .toList();
    }

    void writerBegins(SimProcess process, SimHost host) {
        for (Invariant invariant : invariants) {
            invariant.writerBegins(world, process, host);
        }
        writers.computeIfAbsent(process.vm.id(), vm -> new ArrayList<>()).add(new Writer(process, host, false));
        listeners.forEach(listener -> listener.vmUp(process, host));
    }

    /** The former run stays a writer here, so that the take-over hides no wrong proof. */
    void takesOver(SimProcess starting, SimHost host) {
        invariants.forEach(invariant -> invariant.started(world, starting, host));
        if (world.rules.takesOver(starting.vm.id(), starting.vm.id())) {
            queued.remove(starting.vm.id());
        }
        for (Disk disk : starting.vm.disks()) {
            if (disk.shared() && world.storage(disk.datastore()).operationsWait) {
                writers.values().stream()
                        .flatMap(List::stream)
                        .map(Writer::process)
                        .filter(client -> client.vm.disks().stream().anyMatch(disk::sameVolume)
                                && world.rules.takesOver(starting.vm.id(), client.vm.id()))
                        .forEach(client ->
                                invariants.forEach(invariant -> invariant.takenOver(world, starting, client)));
            }
        }
    }

    /** A process there reaches the storage of some disk that it may write. */
    boolean canWrite(SimProcess process, SimHost host) {
        if (process.writable.isEmpty()) {
            return true;
        }
        for (DatastoreId datastore : process.writable) {
            if (!world.storage(datastore).refuses(host.index)) {
                return true;
            }
        }
        return false;
    }

    /** A guest goes on at the target of a live migration. */
    void continued(SimProcess process, SimHost host) {
        invariants.forEach(invariant -> invariant.continued(world, process, host));
    }

    /** A storage refuses the host from now on; what is being carried out ends within {@code overNanos}. */
    void lockedOut(SimHost host, long overNanos) {
        for (List<Writer> list : writers.values()) {
            for (Writer writer : List.copyOf(list)) {
                if (writer.host != host) {
                    continue;
                }
                if (!canWrite(writer.process, host)) {
                    list.remove(writer);
                    list.add(new Writer(writer.process, host, true));
                    world.at(world.now() + world.dice().between(0, overNanos), () -> landed(writer.process, host));
                }
            }
        }
    }

    /** A storage takes the host's writes again. */
    void letIn(SimHost host) {
        for (SimProcess process : host.processes()) {
            boolean writes = writers.getOrDefault(process.vm.id(), List.of()).stream()
                    .anyMatch(writer -> writer.process == process && !writer.flying);
            if (!process.incoming && !process.parked && !writes && canWrite(process, host)) {
                writerBegins(process, host);
            }
        }
    }

    void admitted(SimHost host, DatastoreId datastore) {
        invariants.forEach(invariant -> invariant.admitted(world, host, datastore));
    }

    /** Frozen: no writer any more, unless the kernel still holds a write of it. */
    void parked(SimProcess process, SimHost host) {
        invariants.forEach(invariant -> invariant.parked(world, process, host));
        leavesOperations(process, host);
        if (process.writesHeld == process.writesRetained) {
            writers.getOrDefault(process.vm.id(), new ArrayList<>()).removeIf(writer -> writer.process == process);
        }
        listeners.forEach(listener -> listener.vmDown(process, host));
    }

    /** It has been killed, and waits for writes that a later start would lock out. */
    void onlyRetains(SimProcess process) {
        if (process.running && !process.vm.sharesDisks() && !process.vm.hasPassthrough()) {
            process.onlyRetains = true;
            writers.getOrDefault(process.vm.id(), new ArrayList<>()).removeIf(writer -> writer.process == process);
        }
    }

    void woken(SimProcess process, SimHost host) {
        invariants.forEach(invariant -> invariant.woken(world, process, host));
        queued.remove(process.vm.id(), process);
        if (canWrite(process, host)) {
            writerBegins(process, host);
        }
        running(process, host);
    }

    /** @param retainedFor the datastore, if the kernel had the leader's permit to retain the write */
    void writeLanded(SimProcess process, SimHost host, @Nullable DatastoreId retainedFor) {
        invariants.forEach(invariant -> {
            if (retainedFor == null) {
                invariant.writeLanded(world, process, host);
            } else {
                invariant.retainedWriteArrives(world, process, retainedFor);
            }
        });
    }

    /** Told of every process that is about to end. One that has no guest yet, or no more, does not count. */
    void ends(SimProcess process, SimHost host, Ending how) {
        if (process.hasGuest && !process.dying) {
            invariants.forEach(invariant -> invariant.guestEnded(world, process, host, how));
        }
        process.hasGuest = false;
    }

    void calm() {
        invariants.forEach(invariant -> invariant.calm(world));
    }

    void running(SimProcess process, SimHost host) {
        process.hasGuest = true;
        process.runningSince = world.now();
        listeners.forEach(listener -> listener.vmRunning(process, host));
    }

    void writerGone(SimProcess process, SimHost host, long flightNanos) {
        List<Writer> list = writers.getOrDefault(process.vm.id(), new ArrayList<>());
        boolean wrote = list.removeIf(writer -> writer.process == process);
        if (wrote && !process.shutsDown && !process.handedOver && process.migration == null) {
            leavesOperations(process, host);
        }
        if (!process.parked) {
            listeners.forEach(listener -> listener.vmDown(process, host));
        }
        if (flightNanos <= 0 || !wrote) {
            invariants.forEach(invariant -> invariant.writerGone(world, process, host));
            return;
        }
        list.add(new Writer(process, host, true));
        world.at(world.now() + flightNanos, () -> landed(process, host));
    }

    private void leavesOperations(SimProcess process, SimHost host) {
        if (host.operationsWait(process)) {
            queued.put(process.vm.id(), process);
        }
    }

    private void landed(SimProcess process, SimHost host) {
        List<Writer> list = writers.getOrDefault(process.vm.id(), List.of());
        if (list.removeIf(writer -> writer.process == process && writer.flying)) {
            invariants.forEach(invariant -> invariant.writerGone(world, process, host));
        }
    }

    /** The host's links are dead: nothing of it is in flight any more. */
    void flightsOver(SimHost host) {
        for (List<Writer> list : writers.values()) {
            for (Writer writer : List.copyOf(list)) {
                if (writer.host == host && writer.flying) {
                    landed(writer.process, host);
                }
            }
        }
    }

    void hostPower(SimHost host, boolean on) {
        listeners.forEach(listener -> listener.hostPower(host, on));
    }

    void epochObeyed(SimHost host, long epoch) {
        invariants.forEach(invariant -> invariant.epochObeyed(world, host, epoch));
    }

    void beforeChange(StoredState stored, long epoch, Change change, List<Change> transaction) {
        for (Invariant invariant : invariants) {
            invariant.beforeChange(world, stored, epoch, change, transaction);
        }
    }

    void commanded(SimManager manager, Command command) {
        for (Invariant invariant : invariants) {
            invariant.commanded(world, manager, command);
        }
    }

    void attempted(Request request) {
        invariants.forEach(invariant -> invariant.attempted(world, request));
    }

    void accepted(Request request) {
        invariants.forEach(invariant -> invariant.accepted(world, request));
    }

    void acknowledged(Request request) {
        invariants.forEach(invariant -> invariant.acknowledged(world, request));
    }

    void restored() {
        world.troubles.restored();
        invariants.forEach(invariant -> invariant.restored(world));
    }

    void settled() {
        invariants.forEach(invariant -> invariant.settled(world));
    }
}
