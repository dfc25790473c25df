package io.holdfast.core.recovery;

import io.holdfast.core.text.Message;

/** The parts of the one line that a restart by HA leaves in the history of a VM. */
public final class RestartLine {
    private static final long MOST_SECONDS = 300;

    private RestartLine() {}

    /** @param host the name of the host that the VM ran on */
    public static String cause(Failover failover, String host) {
        return switch (failover.verdict()) {
            case DEAD, REBOOTED, OPERATOR, AGENT_DOWN, MANAGER_SIDE -> Message.WHY_HOST_FAILED.asArgument(host);
            case STORAGE_LOST -> Message.WHY_STORAGE_LOST.asArgument(host);
            case UPLINK_LOST, PARTITIONED -> Message.WHY_NETWORK_LOST.asArgument(host);
            case VM_ENDED ->
                failover.evidence().stream().anyMatch(seen -> seen.message() == Message.DRILL_KILLS)
                        ? Message.WHY_DRILLED.asArgument()
                        : Message.WHY_CRASHED.asArgument(host);
        };
    }

    /** Wall clock. A host that was only cut off may have been suspect for hours, while its VMs ran well. */
    public static long downSince(Failover failover) {
        return switch (failover.verdict()) {
            case PARTITIONED, AGENT_DOWN, VM_ENDED -> failover.openedWallMillis();
            default -> failover.suspectedWallMillis();
        };
    }

    /** As an argument; at least a second, also when the clock was set back. */
    public static String duration(long millis) {
        long seconds = Math.max(1, Math.ceilDiv(millis, 1000));
        return seconds <= MOST_SECONDS
                ? Message.DOWN_SECONDS.asArgument(String.valueOf(seconds))
                : Message.DOWN_MINUTES.asArgument(String.valueOf((seconds + 30) / 60));
    }
}
