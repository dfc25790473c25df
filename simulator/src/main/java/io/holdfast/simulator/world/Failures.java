package io.holdfast.simulator.world;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which hosts have failed in truth, and so which guests may be ended (docs/development/simulator.md, "No harm"). It
 * looks at cables, power and the answers of the storage, never at what the core believes. A lock-out, a forced
 * power-off and a reset by the watchdog are no failures: they need one as their cause.
 */
public final class Failures {
    private static final long MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE / 2;
    private static final long LOOK = 100 * MILLI;
    /** A pause of both networks that is no longer than this costs nothing. */
    private static final long BOTH_NETWORKS = 2000 * MILLI;
    /** A host without carrier keeps its guests for so long. */
    private static final long NO_CARRIER = 3000 * MILLI;
    /** For so long the slot of a host may go on telling of a business network that is back. */
    private static final long BUSINESS_TOLD = 12_000 * MILLI;

    /** A host whose networks are back has reached the leader by then. */
    private static final long DIALLING = 2000 * MILLI;

    /** A shorter cut of the management network may pass between two reports. */
    private static final long RETURN_AFTER = 2500 * MILLI;

    /** One host's way to one datastore. */
    private static final class Path {
        /** Start of the latest renewal that was answered. */
        long renewed = NEVER;

        long answered = NEVER;
        /** The latest answer after a pause. */
        long cameBack = NEVER;

        long faulty = NEVER;
        long withoutCarrier = NEVER;
    }

    private static final class Record {
        final List<Path> paths = new ArrayList<>();
        /** Guests whose hand-over is in no slot yet, and the earliest instant at which its agent could tell of it. */
        final TreeMap<VmId, Long> untold = new TreeMap<>();

        long unheard = NEVER;
        long heard;
        /** The last instant at which its management network was not cut. */
        long connected;

        long businessDown = NEVER;
        /** Its keeper has forgotten the pauses before this instant. */
        long keeperStarted = NEVER;
        /** How long it has been without both networks, and since when; 0: it is back. */
        long cutOffFor;

        long cutOffSince;
        boolean cutOffNow;
        /** The last instant of an absence from both networks that was too long to go unnoticed. */
        long away = NEVER;
        /** That absence lasts until its management network is back, too. */
        boolean onItsWay;
    }

    private final World world;
    private final List<Record> records = new ArrayList<>();
    private final TreeMap<VmId, String> excuses = new TreeMap<>();

    private long judged;
    /** The last instant at which the leader reached no host, or one got its management network back. */
    private long lastReturn;

    Failures(World world) {
        this.world = world;
        for (int host = 0; host < world.settings().hosts(); host++) {
            Record record = new Record();
            for (int storage = 0; storage < world.settings().datastores(); storage++) {
                record.paths.add(new Path());
            }
            records.add(record);
        }
        world.at(LOOK, this::look);
    }

    /** Why this guest may be ended; null: it may not. */
    public @Nullable String excuse(VmId vm) {
        judge();
        return excuses.get(vm);
    }

    /** No fault lasts, and the cluster has dealt with all before: none of them excuses anything from now on. */
    public void over() {
        excuses.clear();
    }

    /** The host has failed: its guests may be ended, and those on their way to it. */
    public void failed(SimHost host, String how) {
        for (VmId vm : host.processes.keySet()) {
            failed(host, vm, how);
        }
        for (VmId vm : host.disk.incoming.keySet()) {
            failed(host, vm, how);
        }
        records.get(host.index).untold.keySet().stream()
                .filter(host.disk.unacknowledged::containsKey)
                .forEach(vm -> failed(host, vm, how));
    }

    /** The guest is lost with its source, until that has told the leader or its slot. */
    void handedOver(SimHost host, VmId vm) {
        records.get(host.index).untold.put(vm, world.now());
    }

    void failed(SimHost host, VmId vm, String how) {
        if (excuses.putIfAbsent(vm, how) == null && world.trace.on()) {
            world.say("truth", vm + " on " + host.id + " may be ended: " + how);
        }
    }

    void keeperStarts(SimHost host) {
        records.get(host.index).keeperStarted = world.now();
    }

    /** The storage has acknowledged a renewal that began at this instant. */
    void renewed(int host, int storage, long began) {
        Path path = records.get(host).paths.get(storage);
        if (path.answered != NEVER && world.now() - path.answered >= pause()) {
            path.cameBack = world.now();
        }
        path.answered = world.now();
        path.renewed = Math.max(path.renewed, began);
        if (!records.get(host).untold.isEmpty()) {
            records.get(host).untold.values().removeIf(since -> since < began);
        }
    }

    /** The least silence that every clock measures as a pause. */
    private long pause() {
        return 4 * world.profile().renewNanos() * 102 / 100;
    }

    /** The earliest instant at which some clock shows so much time, and this class has looked. */
    private static long earliest(long nanos) {
        return nanos * 98 / 100 - LOOK;
    }

    private long storageWait() {
        return MILLI * world.start.cluster().settings().storageWaitMillis();
    }

    private void look() {
        judge();
        world.at(world.now() + LOOK, this::look);
    }

    private void judge() {
        SimManager leader = world.leader();
        for (SimHost host : world.hosts) {
            note(host, records.get(host.index), leader);
        }
        for (SimHost host : world.hosts) {
            String how = host.power ? failure(host, records.get(host.index)) : null;
            if (how != null) {
                failed(host, how);
            }
        }
        judged = world.now();
    }

    private void note(SimHost host, Record record, @Nullable SimManager leader) {
        long now = world.now();
        boolean faulty = false;
        boolean renews = true;
        for (SimStorage storage : world.storages) {
            Path path = record.paths.get(storage.index);
            // A full state directory refuses the next generation.
            if (storage.faulty(host.index) || (host.disk.full() && now - path.answered >= pause())) {
                path.faulty = now;
                faulty = true;
            }
            if (storage.noCarrier(host.index)) {
                path.withoutCarrier = now;
            }
            renews &= path.renewed > path.faulty;
        }
        if (!host.agent.works()) {
            record.untold.replaceAll((_, _) -> now + LOOK);
        }
        boolean heard = heard(host, leader);
        record.unheard = heard ? record.unheard : now;
        record.heard = heard ? now : record.heard;
        boolean isolated = world.network.isolated(host.index);
        if (leader == null || !reachesAny(leader) || (!isolated && judged - record.connected > RETURN_AFTER)) {
            lastReturn = now;
        }
        record.connected = isolated ? record.connected : now;
        if (!heard && faulty) {
            host.disk.unacknowledged.forEach((vm, end) -> {
                if (end.cause() == EndCause.MIGRATED) {
                    failed(host, vm, "its hand-over can't be told to the leader");
                }
            });
        }
        record.businessDown = host.businessDown > 0 ? now : record.businessDown;
        record.cutOffNow = faulty && !heard;
        if (record.cutOffNow) {
            record.cutOffSince = record.cutOffFor == 0 ? now : record.cutOffSince;
            record.cutOffFor += Math.max(1, now - judged);
            if (record.cutOffFor > pause() + world.profile().renewNanos() + SimAgent.REPORT) {
                record.onItsWay = true;
            }
        } else if (heard || (renews && !host.anyParked())) {
            record.cutOffFor = 0;
        }
        record.onItsWay &= record.cutOffNow || world.network.isolated(host.index);
        record.away = record.onItsWay ? now : record.away;
    }

    /** Reports reach the leader in time, and grants the host. Without a leader, one that could lead will do. */
    private boolean heard(SimHost host, @Nullable SimManager leader) {
        if (!host.agent.works() || host.hasClone() || host.agent.grants.disturbed()) {
            return false;
        }
        if (leader != null) {
            return world.link(host, leader).sound();
        }
        for (SimManager manager : world.managers) {
            if (manager.up() && !world.link(host, manager).sound()) {
                return false;
            }
        }
        return true;
    }

    private boolean aloneUnheard(Record record) {
        return world.now() - Math.max(record.heard, lastReturn) >= earliest(storageWait())
                || world.now() - record.heard >= earliest(ClusterSettings.MOST_STORAGE_WAITS * storageWait());
    }

    private boolean reachesAny(SimManager leader) {
        return world.hosts.stream()
                .anyMatch(host -> host.agent.works() && world.link(host, leader).sound());
    }

    private @Nullable String failure(SimHost host, Record record) {
        if (host.frozen) {
            return "it hangs";
        }
        if (host.booted && !host.keeper.works()) {
            return "its lease keeper is dead";
        }
        if (world.now() - record.businessDown <= BUSINESS_TOLD && record.unheard == world.now()) {
            return "the policy for a host without management and business network";
        }
        if (record.cutOffFor > BOTH_NETWORKS && aloneCutOff(host, record)) {
            return "it alone is without both networks";
        }
        if (host.anyParked() && aloneUnheard(record)) {
            return "its guests are parked, and it alone is without its management network";
        }
        for (int storage = 0; storage < record.paths.size(); storage++) {
            Path path = record.paths.get(storage);
            if (path.faulty < path.renewed - LOOK) {
                continue;
            }
            long silent = world.now() - path.renewed;
            if (host.oldKeeper && silent >= earliest(world.profile().lossNanos())) {
                return "its lease keeper is an old one, and the storage is away";
            }
            boolean evidence = path.withoutCarrier >= path.renewed;
            if (silent >= earliest(evidence ? NO_CARRIER : storageWait()) && aloneSilent(host, storage, path.renewed)) {
                return "it alone is without " + world.storages.get(storage).id;
            }
        }
        return null;
    }

    /** Another host has gone on renewing there, and none can tell the leader that it has just come back itself. */
    private boolean aloneSilent(SimHost host, int storage, long since) {
        boolean another = false;
        for (SimHost other : world.hosts) {
            Record record = records.get(other.index);
            Path path = record.paths.get(storage);
            if (other == host) {
                continue;
            }
            another |= path.renewed > since + pause() / 4
                    && world.now() - path.renewed <= world.profile().lossNanos() + SimAgent.REPORT;
            boolean justBack = path.cameBack > since + pause() && world.now() - path.cameBack < earliest(storageWait());
            if (justBack && remembers(other, path.cameBack - pause()) && record.unheard < path.cameBack + DIALLING) {
                return false;
            }
        }
        return another;
    }

    /** Another host has stayed, or the last one came back from the common outage long ago. */
    private boolean aloneCutOff(SimHost host, Record mine) {
        boolean another = false;
        long lastBack = NEVER;
        for (SimHost other : world.hosts) {
            Record record = records.get(other.index);
            if (other == host || !other.booted || record.cutOffNow || record.onItsWay) {
                continue;
            }
            if (record.away < mine.cutOffSince || !remembers(other, mine.cutOffSince)) {
                return true;
            }
            another = true;
            lastBack = Math.max(lastBack, record.away);
        }
        return another && world.now() - lastBack >= earliest(storageWait());
    }

    private boolean remembers(SimHost host, long since) {
        return !host.oldKeeper && host.keeper.works() && records.get(host.index).keeperStarted < since;
    }
}
