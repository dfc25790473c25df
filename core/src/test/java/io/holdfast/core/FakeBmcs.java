package io.holdfast.core;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.leadership.OperationId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The BMCs of a {@link World}. A host whose agent is down stands for one that hangs: its sign of life stops. */
final class FakeBmcs {
    private final World world;
    private final Map<HostId, Integer> signs = new HashMap<>();
    private final Set<HostId> frozen = new HashSet<>();

    FakeBmcs(World world) {
        this.world = world;
    }

    /** From now on every host leaves its sign of life, and the manager's regular reads have seen it move. */
    void showSigns() {
        world.hosts.keySet().forEach(id -> signs.put(id, 0));
        survey();
        world.run(1000);
        survey();
    }

    /** The cluster switches a host off as soon as its sign has stopped. */
    void trustSigns() {
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPowerOffOnHang(true)));
        showSigns();
    }

    /** The BMC takes the sign again. */
    void thaw(HostId host) {
        frozen.remove(host);
    }

    /** The sign stands still, although the host is well. */
    void freeze(HostId host) {
        frozen.add(host);
    }

    /** One round of the manager's regular reads. */
    void survey() {
        world.hosts.values().forEach(host -> world.feed(read(host, OperationId.NOBODY)));
    }

    void carryOut(FakeHost host, Command.ToBmc command) {
        OperationId operation = command.operation();
        switch (command) {
            case Command.ReadPower _ ->
                world.after(host.bmcDead ? 1000 : world.bmcMillis, () -> world.feed(read(host, operation)));
            case Command.PowerOn _ ->
                world.after(300, () -> {
                    if (!host.bmcDead) {
                        behind(host).powerOn(world.nanos);
                    }
                    world.feed(new Event.PowerOnDone(world.now(), host.id, operation, !host.bmcDead, "no answer"));
                });
            case Command.PowerOff _ ->
                world.after(300, () -> {
                    if (!host.bmcDead) {
                        behind(host).powerOff();
                    }
                    world.feed(new Event.PowerOffDone(world.now(), host.id, operation, !host.bmcDead, ""));
                });
        }
    }

    private FakeHost behind(FakeHost host) {
        return requireNonNull(world.hosts.get(world.wired.getOrDefault(host.id, host.id)));
    }

    private Event read(FakeHost host, OperationId operation) {
        FakeHost machine = behind(host);
        PowerState power = host.bmcDead
                ? PowerState.UNREACHABLE
                : host.bmcLying ? host.bmcLies : machine.power ? PowerState.ON : PowerState.OFF;
        if (machine.agent && !frozen.contains(machine.id)) {
            signs.computeIfPresent(machine.id, (_, _) -> (int) (world.nanos / (250 * World.MILLI)));
        }
        int sign = power == PowerState.ON
                ? signs.getOrDefault(machine.id, Event.PowerRead.NO_SIGN)
                : Event.PowerRead.NO_SIGN;
        return new Event.PowerRead(world.now(), host.id, operation, power, "", sign, world.bmcMillis);
    }
}
