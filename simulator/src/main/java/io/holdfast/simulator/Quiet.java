package io.holdfast.simulator;

import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.movement.Move;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.World;

/**
 * Tells whether nothing is going on: then nothing will happen until the next fault begins or ends, and the time until
 * then can be skipped. A host without power on which nothing lives, a manager that is down, and a host that has long
 * been known to be cut off are quiet too.
 */
final class Quiet {
    /** After this long every lease has been waited for that could still expire, and every question asked. */
    private static final long SETTLED = 18_000_000_000L;

    private Quiet() {}

    static boolean is(World world) {
        SimManager leader = world.leader();
        if (leader == null
                || !leader.state().recoveries().values().stream().allMatch(Quiet::waitsForRoom)
                || leader.state().facts().values().stream()
                        .anyMatch(facts -> facts.power().leftOff()
                                && !world.host(facts.host()).power())
                || leader.state().moves().values().stream().anyMatch(Move::underWay)) {
            return false;
        }
        for (SimHost host : world.hosts()) {
            boolean quiet = host.power()
                    ? lives(world, host)
                    : leader.state().liveOn(host.id).isEmpty() && !host.bmc.powerComesBackSoon();
            if (!quiet) {
                return false;
            }
        }
        for (SimManager manager : world.managers()) {
            if (manager.works() && !calm(world, manager)) {
                return false;
            }
        }
        return true;
    }

    private static boolean waitsForRoom(Recovery recovery) {
        return recovery.stage() == Stage.WAITING
                && recovery.waiting() instanceof Waiting why
                && (why.reason() == Waiting.Reason.NO_CAPACITY
                        || why.reason() == Waiting.Reason.NO_DEVICE
                        || why.reason() == Waiting.Reason.RULES
                        || why.reason() == Waiting.Reason.NO_HEALTHY_HOST);
    }

    /** The database is not known to be old. Every host reports to the leader, and has carried out every stop. */
    static boolean allHeard(World world) {
        SimManager leader = world.leader();
        return leader != null
                && !world.database.isOld()
                && leader.state().working.stops().isEmpty()
                && leader.state().health().values().stream().allMatch(HostHealth::reporting);
    }

    /** A lease outlasts a lock-out by F, and its loss is still to come. */
    private static boolean lives(World world, SimHost host) {
        return !host.frozen()
                && world.storages().stream().noneMatch(storage -> storage.refuses(host.index))
                && !host.anyParked()
                && !host.anyIncoming()
                && host.agent().works()
                && host.keeper().works()
                && host.keeper().holdsAll();
    }

    /** Every host that has power reports, or has been cut off for long. */
    private static boolean calm(World world, SimManager manager) {
        for (SimHost host : world.hosts()) {
            HostHealth health = manager.state().health().get(host.id);
            if (health == null) {
                return false;
            }
            Suspicion suspicion = health.suspicion();
            boolean settled = suspicion != null && manager.nowNanos() - suspicion.sinceNanos() > SETTLED;
            if (host.power() && !health.reporting() && !settled) {
                return false;
            }
        }
        return true;
    }
}
