package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Headway;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** A live move is given up only when it makes no progress. */
class LongMoveTest {
    private static final VmId VM = World.vm(1);
    private static final long MEMORY = 512L << 30;
    private static final long RATE = 100L << 20;
    private static final long SECOND = 1_000_000_000L;

    private final World world = new World(2);

    @Test
    void guestOf512GibibytesArrivesAt100MebibytesASecond() {
        HostId target = move(MEMORY / RATE, second -> MEMORY - second * RATE);
        assertThat(world.runningOn(VM)).isEqualTo(target);
        assertThat(world.commands).noneMatch(Command.CancelMigration.class::isInstance);
    }

    @Test
    void moveThatStandsStillIsGivenUpAndTheGuestRunsOn() {
        HostId target = move(700, second -> MEMORY - Math.min(second, 60) * RATE);
        assertThat(world.runningOn(VM)).isNotNull().isNotEqualTo(target);
        assertThat(world.state.moves()).isEmpty();
        assertThat(world.trace).contains("MOVE_NO_PROGRESS");
    }

    @Test
    void longPassesAreProgressWhileTheyShrinkAndNotForEver() {
        Headway headway = Headway.from(0);
        long second = 0;
        for (long pass = MEMORY; pass > 20 * RATE; pass = pass * 3 / 4) {
            for (long rest = pass; rest > 0; rest -= RATE) {
                headway = headway.seen(rest, ++second * SECOND);
                assertThat(headway.lastNanos()).isEqualTo(second * SECOND);
            }
        }
        long shrunk = second;
        for (int pass = 0; pass < 100; pass++) {
            for (long rest = 30 * RATE; rest > 0; rest -= RATE) {
                headway = headway.seen(rest, ++second * SECOND);
            }
        }
        assertThat(headway.lastNanos() / SECOND - shrunk).isEqualTo(24 * 30);
    }

    /** Plays a move for so many seconds, with the rest that its source reports in each. */
    private HostId move(long seconds, LongUnaryOperator rest) {
        world.hosts.values().forEach(host -> {
            host.memoryBytes = 2 * MEMORY;
            host.connected = false;
        });
        world.run(3000);
        Vm small = World.machine(1);
        assertThat(world.request(new Request.AddVm(new Vm(
                        VM,
                        small.name(),
                        1,
                        MEMORY,
                        small.disks(),
                        small.nics(),
                        Boot.FROM_DISK,
                        small.requested(),
                        small.priority(),
                        -1,
                        small.ha()))))
                .isNull();
        world.run(3000);
        FakeHost source = Objects.requireNonNull(world.hosts.get(Objects.requireNonNull(world.runningOn(VM))));
        HostId target = World.host(source.id.equals(World.host(1)) ? 2 : 1);
        world.copyMillis = seconds * 1000;
        assertThat(world.request(new Request.MoveVm(VM, target, true))).isNull();
        for (long second = 0; second < seconds; second += 10) {
            source.copy = new MemoryCopy(MEMORY, rest.applyAsLong(second));
            world.run(10_000);
        }
        world.run(5000);
        return target;
    }
}
