package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.DiskFinding;
import io.holdfast.protocol.agent.MarkReplaced;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What the storage of {@link TwinAgents} says of disks. */
final class TwinFindings {
    /** By the name of a volume; any other is as its record says. */
    final Map<String, DiskFinding> byVolume = new ConcurrentHashMap<>();

    /** The sealed copies, by the id of their VM. */
    final Map<String, ByteString> copies = new ConcurrentHashMap<>();

    /** Each is a host's id and that of a VM whose plain serial logs it has deleted. */
    final Set<String> deletedLogs = ConcurrentHashMap.newKeySet();

    /** Why work on the disks of a VM that is off fails; empty: it does not. */
    volatile String diskWorkFailure = "";

    /** Such work never ends. */
    volatile boolean diskWorkLasts;

    void answer(Command command, CommandResult.Builder result) {
        if (command.hasMarkReplaced()) {
            MarkReplaced mark = command.getMarkReplaced();
            byVolume.put(
                    mark.getDisk().getVolume(),
                    DiskFinding.newBuilder().setReplacedBy(mark.getBy()).build());
        } else {
            result.setDiskFinding(byVolume.getOrDefault(
                    command.getExamineDisk().getDisk().getVolume(), DiskFinding.getDefaultInstance()));
        }
    }
}
