package io.holdfast.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.simulator.invariant.AtMostOneWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who counts as a writer. */
class TruthTest {
    /** The storage locks a host out and lets it in at once, while a VM runs there. */
    @Test
    void aProcessIsNoSecondWriterBesideItsOwnWritesInFlight() {
        StoredState inventory = SmallCluster.stored(2, 1);
        World world = new World(
                Settings.of(2, 1, LeaseProfile.STANDARD),
                1,
                inventory,
                List.of(new AtMostOneWriter()),
                new Trace(false),
                ProductRules.REAL,
                World.Behaviour.HEALTHY);
        SimHost host = world.hosts().getFirst();
        SimStorage storage = world.storages().getFirst();
        Vm vm = inventory.vms().values().iterator().next();
        host.spawn(vm, 1);

        storage.refuse(host.index, OperationId.NOBODY, true);
        world.truth.lockedOut(host, 150_000_000);
        storage.letInByHand(host.index);
        world.truth.letIn(host);

        assertThat(world.truth.writersOf(vm.id())).containsExactly("host1 (in flight)", "host1");
    }
}
