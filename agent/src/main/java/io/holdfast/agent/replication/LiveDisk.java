package io.holdfast.agent.replication;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.protocol.replica.DiskState;
import java.util.List;
import java.util.function.Predicate;

/**
 * A disk of a running VM beside its replica.
 *
 * @param state the replica's, without what QEMU has no bitmap for, and with one base at most
 */
record LiveDisk(DirtyBitmaps.Node node, DiskState state) {
    static LiveDisk of(DirtyBitmaps.Node node, DiskState known) {
        Predicate<String> tracked = id -> node.bitmaps().getOrDefault(id, false);
        DiskState.Builder state = DiskState.newBuilder().setDiskId(known.getDiskId());
        known.getBasesList().stream().filter(tracked).findFirst().ifPresent(state::addBases);
        if (tracked.test(known.getPass())) {
            state.setPass(known.getPass()).setPassedBytes(known.getPassedBytes());
        }
        return new LiveDisk(node, state.build());
    }

    boolean tracked() {
        return state.getBasesCount() > 0;
    }

    String base() {
        return state.getBases(0);
    }

    /** What may differ from the replica. */
    long backlogBytes() {
        return tracked()
                ? dirtyBytes(node, DirtyBitmaps.fine(base()))
                : Math.max(0, node.sizeBytes() - state.getPassedBytes());
    }

    static long dirtyBytes(DirtyBitmaps.Node node, String bitmap) {
        return node.all().stream()
                .filter(each -> each.name().equals(bitmap))
                .mapToLong(DirtyBitmaps.Bitmap::dirtyBytes)
                .sum();
    }

    /** The bitmaps that the replica has no use for. */
    List<String> spentBitmaps() {
        return node.bitmaps().keySet().stream()
                .filter(id -> !state.getBasesList().contains(id) && !id.equals(state.getPass()))
                .map(DirtyBitmaps::fine)
                .toList();
    }
}
