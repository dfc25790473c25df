package io.holdfast.simulator.world;

import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** When each host was in trouble. It looks at cables, power and processes, never at what the core believes. */
public final class Troubles {
    private static final long MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE / 2;
    private static final long LOOK = 200 * MILLI;

    /** A host that is well for less than this may not have told anybody yet. */
    private static final long UNTOLD = 5000 * MILLI;

    private static final class Record {
        long since = NEVER;
        long until = NEVER;
        long hindered = NEVER;

        /** Guests that it has handed over, until a leader has stored that. */
        final List<SimProcess> handedOver = new ArrayList<>();

        /** A slot that it begins to write after this instant tells of them. */
        long slotTellsAfter;
    }

    private final World world;
    private final List<Record> records = new ArrayList<>();

    Troubles(World world) {
        this.world = world;
        IntStream.range(0, world.settings().hosts()).forEach(_ -> records.add(new Record()));
        world.at(LOOK, this::keepLooking);
    }

    /** When its latest trouble began. */
    public long since(SimHost host) {
        return look(host).since;
    }

    /** The last instant of it. */
    public long until(SimHost host) {
        return look(host).until;
    }

    /** The last instant at which its keeper did not work, or had a run that it could neither park nor end. */
    public long hindered(SimHost host) {
        return look(host).hindered;
    }

    /** Its host has no other way to keep it from writing. */
    public boolean cannotBeParked(SimProcess process, SimHost host) {
        return host.oldKeeper
                || !host.keeper.works()
                || !host.agent.grants.cameInThisBoot()
                || !process.running
                || process.vm.sharesDisks()
                || process.vm.hasPassthrough()
                || process.writable.stream().anyMatch(datastore -> world.storage(datastore).unboundedWrites);
    }

    /** The source of a live move has ended, and only it knows that this process has the whole guest. */
    void handedOver(SimHost source, SimProcess target) {
        records.get(source.index).handedOver.add(target);
        records.get(source.index).slotTellsAfter = Long.MAX_VALUE;
    }

    /** The agent has noted the hand-over; or it has died meanwhile, and nobody will ever know. */
    void noted(SimHost source, VmId vm, boolean certain) {
        Record record = records.get(source.index);
        record.slotTellsAfter = world.now();
        record.handedOver.stream()
                .filter(target -> target.vm.id().equals(vm))
                .forEach(target -> target.inDoubt |= !certain);
    }

    /** The storage has acknowledged a renewal that began at this instant. */
    void renewed(int host, long began) {
        Record record = records.get(host);
        if (began > record.slotTellsAfter && world.hosts.get(host).agent.works()) {
            // A source that is not reaped yet has told nothing.
            record.handedOver.removeIf(target -> world.hosts.get(host).process(target.vm.id()) == null);
        }
    }

    /** What the host has not told yet is lost. */
    void failed(SimHost host) {
        records.get(host.index).handedOver.forEach(target -> target.inDoubt = true);
    }

    /** A source forgets a hand-over that a leader has stored. An old database has lost the only word of it. */
    void restored() {
        for (SimHost host : world.hosts) {
            for (SimProcess target : host.processes()) {
                target.inDoubt |= target.incoming
                        && target.hasGuest
                        && world.hosts.stream()
                                .noneMatch(source -> source.disk.unacknowledged.containsKey(target.vm.id()));
            }
        }
    }

    private void keepLooking() {
        world.hosts.forEach(this::look);
        world.at(world.now() + LOOK, this::keepLooking);
    }

    private Record look(SimHost host) {
        Record record = records.get(host.index);
        long now = world.now();
        boolean hindered = !host.keeper.works();
        for (SimProcess process : host.processes.values()) {
            hindered |= process.stuck || process.writesHeld > 0;
        }
        boolean withoutStorage = !host.keeper.holdsAll();
        for (SimStorage storage : world.storages) {
            withoutStorage |= storage.faulty(host.index);
        }
        boolean unheard = !host.agent.works()
                || host.hasClone()
                || host.agent.grants.disturbed()
                || !(world.leader() instanceof SimManager leader
                        && world.link(host, leader).sound());
        if (hindered || withoutStorage || unheard || host.businessDown > 0 || host.anyParked()) {
            record.since = now - record.until > UNTOLD ? now - LOOK : record.since;
            record.until = now;
        }
        record.hindered = hindered ? now : record.hindered;
        if (!host.agent.works() && record.slotTellsAfter != Long.MAX_VALUE) {
            record.slotTellsAfter = now + LOOK;
        }
        if (unheard && (withoutStorage || !host.keeper.works())) {
            failed(host);
        }
        return record;
    }
}
