package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The planned shutdown and start of a whole cluster. */
class ClusterShutdownTest {
    private final World world = new World(3);
    private List<List<VmId>> before = List.of();

    private List<List<VmId>> places() {
        return IntStream.rangeClosed(1, 3).mapToObj(world::on).toList();
    }

    private Rejected shutDown() {
        return world.request(new Request.ShutDownCluster(world.state.cluster().name()));
    }

    @BeforeEach
    void fiveOfSixRun() {
        world.withVms(6);
        assertThat(world.request(new Request.StopVm(World.vm(6), true, 0))).isNull();
        world.run(2000);
        before = places();
    }

    private void stopAll() {
        assertThat(shutDown()).isNull();
        world.until(10_000, () -> places().stream().allMatch(List::isEmpty));
        world.run(2000);
    }

    private void awaitAsBefore() {
        world.until(
                90_000, () -> places().equals(before) && world.state.hostWork().isEmpty());
    }

    @Test
    void whatRanComesBackWithItsHostAndNobodyIsFenced() {
        stopAll();
        assertThat(shutDown()).as("once more").isNull();
        IntStream.rangeClosed(1, 3).forEach(host -> world.at(host).powerOff());
        world.run(60_000);
        world.restartManager();
        world.at(1).powerOn(world.nanos);
        assertThat(world.request(new Request.StartCluster())).isNull();
        world.run(90_000);
        assertThat(world.on(1)).as("the first host takes only its own").isEqualTo(before.getFirst());

        world.at(2).powerOn(world.nanos);
        world.at(3).powerOn(world.nanos);

        awaitAsBefore();
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }

    @Test
    void itIsCalledOffWhileTheHostsStillRun() {
        stopAll();
        world.run(60_000);
        assertThat(places()).allMatch(List::isEmpty);

        assertThat(world.request(new Request.StartCluster())).isNull();

        awaitAsBefore();
    }

    @Test
    void itIsCalledOffWhileGuestsAreStillShuttingDown() {
        assertThat(shutDown()).isNull();
        assertThat(world.request(new Request.StartCluster())).isNull();
        world.run(10_000);

        awaitAsBefore();
    }

    @Test
    void anotherNameChangesNothing() {
        Rejected refused = Objects.requireNonNull(world.request(new Request.ShutDownCluster("other")));

        assertThat(refused.message()).isEqualTo(Refusal.REJECT_SHUTDOWN_NAME);
        assertThat(world.state.hostWork()).isEmpty();
    }
}
