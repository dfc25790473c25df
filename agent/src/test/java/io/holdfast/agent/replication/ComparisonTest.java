package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.replication.blocks.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest implements Comparison.Differences {
    private final List<String> told = new ArrayList<>();
    private long done;

    @Test
    void onlyBlocksThatDifferAreToldAndNoHoleIsRead() throws IOException {
        MemoryDisks disks = new MemoryDisks();
        MemoryDisks.Device source = fill(disks.device("a"), Map.of(1, 1, 2, 2, 4, 4, 5, 0, 9000, 7));
        MemoryDisks.Device replica = fill(disks.device("b"), Map.of(1, 1, 2, 9, 3, 3, 6, 0, 9001, 7));
        List<Long> differing = Comparison.compare(source, 0, Comparison.hashes(replica, 0), this);
        assertThat(told).containsExactly("zeros 3", "data 4", "data 9000", "zeros 9001");
        assertThat(source.readBytes + replica.readBytes).isEqualTo(10L * Batch.BLOCK);
        assertThat(done).as("where a later pass would go on").isEqualTo(2L * Batch.BLOCK);
        Comparison.refine(source, replica.sizeBytes(), differing, Comparison.grains(replica, differing), this);
        assertThat(told).hasSize(5).endsWith("data 2");
    }

    private static MemoryDisks.Device fill(MemoryDisks.Device disk, Map<Integer, Integer> blocks) {
        blocks.forEach((block, value) -> disk.pages.put(
                (long) block * Batch.BLOCK + MemoryDisks.PAGE,
                MemoryDisks.page(value).array()));
        return disk;
    }

    @Override
    public void data(long offset, ByteBuffer data) {
        assertThat(offset % Batch.BLOCK).isEqualTo(MemoryDisks.PAGE).isEqualTo(data.remaining());
        told.add("data " + offset / Batch.BLOCK);
    }

    @Override
    public void zeros(long offset, long length) {
        if (length > 0) {
            told.add("zeros " + offset / Batch.BLOCK);
        }
    }

    @Override
    public void compared(long offset, int bytes) {
        done = offset;
    }
}
