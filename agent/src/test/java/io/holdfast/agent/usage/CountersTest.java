package io.holdfast.agent.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Usage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CountersTest {
    /** Plays a virsh that is killed while it waits for the guest "hung". */
    private static final String VIRSH = """
            domblkstat() {
              [ $1 = hung ] && kill -9 $$
              echo rd_req 1 rd_bytes 512 wr_req 2 wr_bytes 1024 flush_operations 3
              echo rd_total_times 10 wr_total_times 20 flush_total_times 30
            }
            dommemstat() {
              echo actual 262144 unused 100000 available 223000 usable 201000 rss 228000
              [ $1 = old ] && echo last_update 1000 || echo last_update $(date +%s)
            }
            eval "$0"
            """;

    @Test
    void aHungGuestCostsTheOthersOneReading() {
        DiskCounters disks = new DiskCounters(List.of("sh", "-c", VIRSH));
        assertThat(disks.read(List.of("a", "hung", "b"))).containsOnlyKeys("a");
        assertThat(disks.read(List.of("a", "hung", "b")))
                .containsOnlyKeys("a", "b")
                .containsValue(new DiskCounters.Totals(512, 1024, 6, 60));
    }

    @Test
    void anUnpluggedDiskGivesNoRate() {
        assertThat(new DiskCounters.Totals(1, 9, 9, 9).since(new DiskCounters.Totals(5, 5, 5, 5), 60))
                .isEmpty();
    }

    @Test
    void aNewCardMakesNoPeak() {
        var before = new KernelCounters(0, 100, 0, Map.of("a", new KernelCounters.Traffic(10, 10)));
        var now = new KernelCounters(
                2_000_000_000,
                400,
                7,
                Map.of("a", new KernelCounters.Traffic(30, 50), "b", new KernelCounters.Traffic(999, 999)));
        assertThat(now.since(before).build())
                .isEqualTo(Usage.newBuilder()
                        .setCpuCores(1.5)
                        .setMemoryBytes(7)
                        .setReceivedBytesPerSecond(10)
                        .setSentBytesPerSecond(20)
                        .build());
    }

    @Test
    void aGuestsMemoryCountsNoCachesAndOnlyWhileItsFiguresAreFresh() {
        DiskCounters counters = new DiskCounters(List.of("sh", "-c", VIRSH));
        assertThat(counters.read(List.of("a", "old"))).hasSize(2);
        assertThat(counters.memory("a").orElseThrow().getUsedBytes()).isEqualTo(22_000 * 1024);
        assertThat(counters.memory("old")).isEmpty();
        assertThat(BalloonFigures.of(List.of("available", "5", "usable", "9", "last_update", "7"), 7))
                .isEmpty();
    }
}
