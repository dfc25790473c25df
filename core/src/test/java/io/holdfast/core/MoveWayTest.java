package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.HostHardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.movement.MoveWay;
import io.holdfast.core.network.LinkSpeed;
import io.holdfast.core.network.Networking;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.settings.MoveSettings;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A live move takes the network for moves where both hosts are in it. */
class MoveWayTest {
    private final World world = new World(2).withVms(1);

    private MoveWay move(Set<HostId> inNetwork) {
        Told.set(world, settings -> settings.withMoves(new MoveSettings("10.0.9.0/24", 8, 500)));
        world.told = (host, report) -> Told.hardware(
                report,
                new HostHardware(
                        inNetwork.contains(host)
                                ? List.of("10.0.8.1", "10.0.9." + host.value().substring(4))
                                : List.of("10.0.8.1"),
                        0,
                        0));
        world.run(1000);
        assertThat(world.request(new Request.MoveVm(World.vm(1), World.host(2), true)))
                .isNull();
        world.until(10_000, () -> World.host(2).equals(world.runningOn(World.vm(1))));
        return world.sent(Command.MigrateVm.class).getFirst().way();
    }

    @Test
    void bothHostsAreInTheNetwork() {
        assertThat(move(world.hosts.keySet())).isEqualTo(new MoveWay("10.0.9.2", "10.77.1.12", 8, 500));
        assertThat(Told.findings(world)).doesNotContain(Finding.MOVE_NETWORK_MISSING);
    }

    @Test
    void hostOutsideTakesTheManagementNetworkAndTheCheckTells() {
        assertThat(move(Set.of(World.host(2))).address()).isEqualTo("10.77.1.12");
        assertThat(Told.findings(world)).contains(Finding.MOVE_NETWORK_MISSING);
    }

    @ParameterizedTest
    @CsvSource({"0, true, 2", "10000, true, 2", "25000, true, 5", "100000, true, 8", "100000, false, 2"})
    void aHostIsEmptiedByAsManyMovesAsTheirLinkCarries(int megabits, boolean answers, int expected) {
        World large = new World(2).withVms(20);
        Told.set(large, settings -> settings.withMoves(new MoveSettings("10.0.9.0/24", 8, 500)));
        large.told = (host, report) -> {
            String own = "10.0.9." + host.value().substring(4);
            List<LinkSpeed> links = List.of(new LinkSpeed("10.0.8.1", 200_000), new LinkSpeed(own, megabits));
            Networking told = new Networking(List.of(), List.of(), "", List.of(), List.of(), links);
            return Told.hardware(report, new HostHardware(List.of(own), 0, 0, List.of(), told, List.of(), false));
        };
        if (!answers) {
            large.feed(new Event.MoveFellBack(large.now(), World.host(1), "no route"));
        }
        large.run(1000);
        large.on(1)
                .forEach(vm -> assertThat(large.request(new Request.MoveVm(vm, World.host(2), true)))
                        .isNull());
        long most = 0;
        for (int step = 0; step < 6000 && !large.on(1).isEmpty(); step++) {
            most = Math.max(
                    most,
                    large.state.placements().values().stream()
                            .filter(Placement::migrating)
                            .count());
            large.run(10);
        }
        assertThat(large.on(1)).isEmpty();
        assertThat(most).isEqualTo(expected);
    }

    @Test
    void addressIsNoNetwork() {
        Request wrong = new Request.ChangeSettings(
                world.state.cluster().settings().withMoves(new MoveSettings("10.0.9.1", 4, 500)));
        assertThat(world.request(wrong).message()).isEqualTo(Refusal.REJECT_MOVE_NETWORK);
    }

    @Test
    void networkThatDidNotAnswerIsAnAlarmForADay() {
        world.feed(new Event.MoveFellBack(world.now(), World.host(1), "no route"));
        world.run(1000);
        assertThat(Told.alarms(world)).containsExactly(Message.ALARM_MOVE_NETWORK);
        world.wallStepMillis = 86_400_000;
        world.run(1000);
        assertThat(Told.alarms(world)).isEmpty();
    }
}
