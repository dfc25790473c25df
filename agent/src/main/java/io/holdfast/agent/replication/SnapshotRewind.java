package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.agent.replication.history.Rewind;
import io.holdfast.agent.vm.DiskWork;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.replica.History;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Goes on from a snapshot to a point of the history that its VM had as a replica. The journal is only read. */
record SnapshotRewind(VmCommands.Parts parts) implements DiskWork.Rewinder {
    @Override
    public void rewind(LocalRun run, SnapshotWork work, boolean onlyCheck) throws IOException {
        List<Disk> all = Stream.concat(work.getDisksList().stream(), Stream.of(work.getJournal()))
                .toList();
        try (GuardedDisks disks = new GuardedDisks(parts, run, all, new HashMap<>())) {
            disks.open();
            History history = Journal.history(disks.device(ReplicaDisks.JOURNAL));
            OptionalLong number = new HistoryPoints(history).lastUpTo(work.getBeforeWallMillis());
            if (!history.getBase().getTag().equals(work.getTag()) || number.isEmpty()) {
                throw new IOException("the snapshot has no recovery point up to that time");
            }
            Rewind rewind = new Rewind(disks, history, number.getAsLong());
            if (onlyCheck) {
                requireRoom(disks, rewind.growth());
                rewind.verify();
            } else {
                rewind.apply();
            }
        }
        new DiskWork(parts).follow(run, 0);
    }

    private static void requireRoom(ReplicaDisks disks, Map<String, Long> growth) throws IOException {
        try {
            disks.requireRoom(growth, false);
        } catch (NoRoom full) {
            long mebibytes = growth.values().stream().mapToLong(Long::longValue).sum() >> 20;
            throw new IOException(
                    "that point may take " + mebibytes
                            + " MiB, and 5 % of the datastore must stay free; make room there",
                    full);
        }
    }
}
