package io.holdfast.simulator.invariant;

import io.holdfast.core.Alarm;
import io.holdfast.core.text.Message;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.World;
import java.util.List;

/**
 * When all faults are over and everything runs, no alarm is left but a missing watchdog, the last minute of a clone,
 * and the key that a replaced machine knows.
 */
public final class AlarmsEnd implements Invariant {
    @Override
    public void settled(World world) {
        List<String> left = left(world);
        if (!left.isEmpty()) {
            throw violated("all faults are over, and these alarms stay: " + left);
        }
    }

    /** The keys of the alarms that are still to end. */
    public static List<String> left(World world) {
        return world.database.stored().alarms().values().stream()
                .filter(alarm ->
                        alarm.message() != Message.ALARM_NO_WATCHDOG && alarm.message() != Message.ALARM_TWO_MACHINES)
                .filter(alarm -> alarm.message() != Message.ALARM_CEPH_OLD_KEY)
                .map(Alarm::key)
                .toList();
    }
}
