package io.holdfast.agent.replication;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.VerifyOrder;
import io.holdfast.protocol.agent.VerifyStatus;
import io.holdfast.protocol.replica.DiskState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One walk through all disks of a VM, in the pauses between its points. Only {@link #status} is for other threads. */
final class Verification {
    private static final Logger LOG = LoggerFactory.getLogger(Verification.class);
    private static final int RETRY_MILLIS = 1000;
    /** Each try to mend costs the replica a snapshot. */
    private static final int LONGEST_RETRY_MILLIS = 120_000;

    private final String id;
    private final Supplier<VerifyOrder> order;
    private final VerifyStatus.Builder status = VerifyStatus.newBuilder();
    /** By disk: all before this offset is right. */
    private final Map<String, Long> passed = new HashMap<>();
    /** By disk: the last wrong grain, so that none counts again when its mending has failed. */
    private final Map<String, Long> counted = new HashMap<>();

    private long dueMillis = Waits.nowMillis();
    private long retryMillis = RETRY_MILLIS;
    private boolean compared;
    private boolean mended;

    /** @param order the sender's present one */
    Verification(Supplier<VerifyOrder> order) {
        this.order = order;
        id = order.get().getId();
    }

    boolean ordered() {
        return !id.isEmpty() && order.get().getId().equals(id);
    }

    /** When it wants to go on; never, if it does not. */
    long dueMillis() {
        return ordered() && !compared ? dueMillis : Long.MAX_VALUE;
    }

    /** Whether the next point ends it. */
    boolean ending() {
        return compared && ordered() && !status().getDone();
    }

    boolean needsPoint() {
        return mended || ending();
    }

    synchronized void pointMade(boolean last) {
        mended = false;
        status.setDone(last || status.getDone());
    }

    synchronized void postpone(String why) {
        status.setProblem(why);
        dueMillis = Waits.nowMillis() + retryMillis;
        retryMillis = Math.min(2 * retryMillis, LONGEST_RETRY_MILLIS);
    }

    synchronized VerifyStatus status() {
        return status.setId(id)
                .setMending(ordered() && status.getDifferencesCount() > 0 && !status.getDone())
                .build();
    }

    /**
     * Compares one window at least, while the replica is whole.
     *
     * <p>The replica of a VM that is off may hold an older state, and half of the repair would ruin that. So it is
     * mended in one go, and has no bases meanwhile: after a break, a full sync comes before the next point.
     */
    void advance(Round round, List<DiskCheck> disks, long untilMillis) throws IOException {
        boolean off = round.order().getOff();
        List<DiskState> states = disks.stream()
                .map(disk -> off ? Round.based(disk.id(), List.of()) : disk.state())
                .toList();
        for (DiskCheck disk : disks) {
            while (passed(disk) < disk.sizeBytes()) {
                Waits.sleep(dueMillis - Waits.nowMillis());
                long begun = Waits.nowMillis();
                DiskCheck.Window window = disk.compare(passed(disk));
                if (window.differs()) {
                    count(round, disk, window);
                    beginMending(round, states);
                    disk.mend(window, Replica.state(states, disk.id()));
                }
                passed.put(disk.id(), window.to);
                int percent = progress(disks, begun, window.readBytes);
                if (off && mended) {
                    round.figures().stage(SenderStatus.Stage.COMPARING, percent);
                } else if (!ordered() || Math.max(dueMillis, Waits.nowMillis()) >= untilMillis) {
                    return;
                }
            }
        }
        if (off && mended) {
            for (DiskCheck disk : disks) {
                disk.restoreBases();
            }
        }
        compared = true;
    }

    private long passed(DiskCheck disk) {
        return passed.getOrDefault(disk.id(), 0L);
    }

    private void beginMending(Round round, List<DiskState> states) throws IOException {
        if (!mended) {
            mended = true;
            round.figures().checked(null);
            round.open(states, true);
        }
    }

    private synchronized void count(Round round, DiskCheck disk, DiskCheck.Window window) {
        long last = counted.getOrDefault(disk.id(), -1L);
        LongSummaryStatistics wrong =
                window.offsets().filter(offset -> offset > last).summaryStatistics();
        if (last < 0) {
            LOG.warn(
                    "disk {} of VM {} differs from its replica at byte {}",
                    disk.id(),
                    round.order().getVmId(),
                    wrong.getMin());
            status.addDifferencesBuilder().setDiskId(disk.id()).setFirstOffset(wrong.getMin());
        }
        counted.put(disk.id(), Math.max(last, wrong.getMax()));
        status.getDifferencesBuilderList().stream()
                .filter(its -> its.getDiskId().equals(disk.id()))
                .forEach(its -> its.setSizeBytes(its.getSizeBytes() + wrong.getCount() * DirtyBitmaps.FINE_BYTES));
    }

    /** Books a window, and gives the percentage that is passed. */
    private synchronized int progress(List<DiskCheck> disks, long begunMillis, long readBytes) {
        long limit = counted.isEmpty() ? order.get().getBytesPerSecond() : 0;
        dueMillis = begunMillis + (limit > 0 ? readBytes * 1000 / limit : 0);
        retryMillis = RETRY_MILLIS;
        status.clearProblem()
                .setPassedBytes(disks.stream().mapToLong(this::passed).sum())
                .setSizeBytes(disks.stream().mapToLong(DiskCheck::sizeBytes).sum());
        return (int) (100 * status.getPassedBytes() / status.getSizeBytes());
    }
}
