package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Guests shut down in the reverse of their start order. */
class ShutdownSequenceTest {
    private static final VmId DATABASE = World.vm(1);
    private static final VmId APP = World.vm(2);
    private static final VmId WEB = World.vm(3);
    private static final VmId BATCH = World.vm(4);

    private final World world = new World(3).withVms(4);

    /** The database has the lowest priority, and still starts first, because the others depend on it. */
    @BeforeEach
    void setOrder() {
        world.deaf = true;
        ask(new Request.PutRule(new Rule.DependsOn(new RuleId("web"), WEB, List.of(APP))));
        ask(new Request.PutRule(new Rule.DependsOn(new RuleId("app"), APP, List.of(DATABASE))));
        ask(new Request.ChangeVm(vm(DATABASE).withPriority(RestartPriority.LOWEST)));
        ask(new Request.ChangeVm(vm(BATCH).withPriority(RestartPriority.LOW)));
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
    }

    private Vm vm(VmId id) {
        return Objects.requireNonNull(world.state.vms().get(id));
    }

    private void stop(VmId... vms) {
        for (VmId vm : vms) {
            ask(new Request.StopVm(vm, false, 60_000, false, "night"));
        }
        world.run(2000);
    }

    private void shutDownCluster() {
        ask(new Request.ShutDownCluster(world.state.cluster().name()));
        world.run(2000);
    }

    private void obey(VmId vm) {
        Objects.requireNonNull(world.hosts.get(Objects.requireNonNull(world.runningOn(vm))))
                .end(vm, EndCause.GUEST_SHUTDOWN);
        world.run(2000);
    }

    private List<VmId> asked() {
        return world.sent(Command.StopVm.class).stream()
                .map(Command.StopVm::vm)
                .distinct()
                .toList();
    }

    private void assertOneAfterTheOther() {
        assertThat(asked()).containsExactly(BATCH);
        obey(BATCH);
        assertThat(asked()).containsExactly(BATCH, WEB);
        world.restartManager();
        world.run(10_000);
        assertThat(asked()).containsExactly(BATCH, WEB);
        obey(WEB);
        assertThat(asked()).containsExactly(BATCH, WEB, APP);
        obey(APP);
        obey(DATABASE);
        assertThat(asked()).containsExactly(BATCH, WEB, APP, DATABASE);
        assertThat(world.state.stored().sequenced()).isEmpty();
    }

    @Test
    void aSetKeepsItsOrderUnderANewLeader() {
        stop(BATCH, WEB, APP, DATABASE);
        assertOneAfterTheOther();
    }

    @Test
    void aClusterKeepsItsOrderUnderANewLeader() {
        shutDownCluster();
        assertOneAfterTheOther();
    }

    @Test
    void aGuestThatIgnoresTheRequestDelaysTheNextByItsGrace() {
        stop(WEB, DATABASE);
        world.run(55_000);
        assertThat(asked()).containsExactly(WEB);
        world.run(6000);
        assertThat(asked()).containsExactly(WEB, DATABASE);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_SHUTDOWN_IGNORED/" + WEB);
    }

    @Test
    void anotherSequenceAndAPlainStopDoNotWait() {
        stop(WEB, APP);
        ask(new Request.StopVm(DATABASE, false, 60_000, false, "other"));
        world.run(2000);
        assertThat(asked()).containsExactly(WEB, DATABASE);
        ask(new Request.StopVm(APP, false, 60_000, false));
        assertThat(asked()).containsExactly(WEB, DATABASE, APP);
    }

    @Test
    void aStartSparesAGuestThatStillWaits() {
        stop(WEB, APP, DATABASE);
        ask(new Request.StartVm(APP));
        obey(WEB);
        assertThat(asked()).containsExactly(WEB, DATABASE);
        assertThat(vm(APP).shutdown()).isNull();
    }

    @Test
    void callingAClusterShutdownOffSparesTheGuestsThatStillWait() {
        shutDownCluster();
        ask(new Request.StartCluster());
        obey(BATCH);
        world.until(
                90_000,
                () -> world.runningOn(BATCH) != null && world.state.hostWork().isEmpty());
        assertThat(asked()).containsExactly(BATCH);
    }

    @Test
    void aMigratingGuestWaitsTooAndLosesNoMemory() {
        HostId other = world.hosts.keySet().stream()
                .filter(host -> !host.equals(world.runningOn(DATABASE)))
                .findFirst()
                .orElseThrow();
        ask(new Request.StopVm(WEB, false, 60_000, true, "night"));
        for (int millis : new int[] {300, 560, 620}) {
            HostId from = Objects.requireNonNull(world.runningOn(DATABASE));
            ask(new Request.MoveVm(DATABASE, other, true));
            world.run(millis);
            ask(new Request.StopVm(DATABASE, false, 60_000, true, "night"));
            world.run(8000);
            assertThat(world.runningOn(DATABASE)).as("after %d ms", millis).isNotNull();
            assertThat(Objects.requireNonNull(vm(DATABASE).shutdown()).waits()).isTrue();
            ask(new Request.StartVm(DATABASE));
            world.run(2000);
            other = from.equals(world.runningOn(DATABASE)) ? other : from;
        }
    }

    @Test
    void aDeadHostDoesNotHoldTheSequenceUp() {
        HostId victim = Objects.requireNonNull(world.runningOn(APP));
        stop(WEB, APP, DATABASE);
        Objects.requireNonNull(world.hosts.get(victim)).powerOff();
        world.until(200_000, () -> asked().contains(DATABASE));
        assertThat(world.runningOn(APP)).isNull();
    }
}
