package io.holdfast.simulator.world;

import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.leadership.OperationId;

/** A manager's way to the BMCs: the core's commands, and the regular reads of its shell. */
final class PowerCommands {
    private static final long SECOND = 1_000_000_000L;
    private static final long ROUND = 30 * SECOND;

    private final World world;
    private final SimManager manager;
    private long nextRound;

    PowerCommands(World world, SimManager manager) {
        this.world = world;
        this.manager = manager;
    }

    void carryOut(Command.ToBmc command) {
        HostId host = command.host();
        SimBmc bmc = world.host(host).bmc;
        boolean reachable = manager.controlReachable();
        OperationId operation = command.operation();
        switch (command) {
            case Command.ReadPower _ -> read(host, operation);
            case Command.PowerOff _ ->
                world.at(answerAt(bmc), () -> {
                    boolean accepted = reachable && bmc.powerOffAtAddress();
                    manager.learn(now -> new Event.PowerOffDone(now, host, operation, accepted, ""));
                });
            case Command.PowerOn _ ->
                world.at(answerAt(bmc), () -> {
                    boolean accepted = reachable && bmc.powerOnAtAddress();
                    manager.learn(now -> new Event.PowerOnDone(now, host, operation, accepted, ""));
                });
        }
    }

    private long answerAt(SimBmc bmc) {
        return world.now() + (manager.controlReachable() ? bmc.answerNanos() : SECOND);
    }

    private void read(HostId host, OperationId operation) {
        SimBmc bmc = world.host(host).bmc;
        PowerState power = manager.controlReachable() ? world.rules.power(bmc.readAtAddress()) : PowerState.UNREACHABLE;
        int sign = power == PowerState.ON ? bmc.signAtAddress() : Event.PowerRead.NO_SIGN;
        // The shell tells of a regular "off" only when two in a row say so.
        if (power != PowerState.OFF || !operation.equals(OperationId.NOBODY)) {
            long at = answerAt(bmc);
            long millis = (at - world.now()) / 1_000_000;
            world.at(
                    at, () -> manager.learn(now -> new Event.PowerRead(now, host, operation, power, "", sign, millis)));
        }
    }

    /** A leader reads all BMCs in rounds. */
    void tick() {
        if (world.now() >= nextRound) {
            nextRound = world.now() + ROUND;
            manager.state().hosts().keySet().forEach(this::survey);
        }
    }

    /** Two reads soon after a host has connected show whether its sign of life moves. */
    void connected(HostId host) {
        world.at(world.now() + SECOND, () -> survey(host));
        world.at(world.now() + 2 * SECOND, () -> survey(host));
    }

    private void survey(HostId id) {
        if (manager.leads() && manager.state().hosts().get(id) instanceof Host host && host.bmc() != null) {
            read(id, OperationId.NOBODY);
        }
    }
}
