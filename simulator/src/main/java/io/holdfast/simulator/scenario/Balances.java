package io.holdfast.simulator.scenario;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.decision.Core;
import io.holdfast.core.decision.readiness.AutomaticBalancing;
import io.holdfast.core.decision.readiness.Balancing;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.List;

/** Plays the manager's automatic balancing with the shipped code. It listens to the journal for the moves made. */
final class Balances implements Invariant {
    private final AutomaticBalancing automatic = new AutomaticBalancing();
    private final List<TimelineEntry> moves = new ArrayList<>();
    /** The wall clock when the world began. */
    private long wallMillis;

    @Override
    public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {
        if (change instanceof Change.AppendTimeline line) {
            wallMillis = line.entry().wallMillis() - world.totalNanos() / 1_000_000;
            if (Balancing.needs(line.entry())) {
                moves.add(line.entry());
            }
        }
    }

    /** Begins one live move at most. */
    void look(World world) {
        SimManager leader = world.leader();
        if (leader == null) {
            return;
        }
        Now now = new Now(leader.nowNanos(), wallMillis + world.totalNanos() / 1_000_000);
        // Hosts of a scenario take any number of VMs, so all would look empty. Balancing sees their real sizes.
        Request realSizes = new Request.ChangeSettings(leader.state()
                .cluster()
                .settings()
                .withOvercommit(ClusterSettings.DEFAULT.cpuOvercommit(), ClusterSettings.DEFAULT.memoryOvercommit()));
        State sized = Core.step(leader.state(), new Event.Requested(now, "scenario", realSizes))
                .state();
        Request move = automatic.look(new Balancing(sized, now, moves), world.totalNanos());
        if (move != null) {
            world.request(move);
        }
    }
}
