package io.holdfast.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Slots of hosts that the manager does not name. */
class StrangerWatchTest {
    private static final LeaseTimes TIMES = LeaseTimes.ofMillis(500, 3000, 500, 3000, 1000, 8000, 10_000);

    private final LeaseArea area = new MemoryLeaseArea(new MemoryLeaseArea.Disk());
    private long nanos;
    private long bytesRead;
    private final StrangerWatch watch = new StrangerWatch(
            new Held(),
            (offset, length) -> {
                bytesRead += length;
                return area.read(offset, length);
            },
            () -> nanos);

    private static final class Held implements OwnLease {
        @Override
        public Identity identity() {
            return new Identity("cluster", "store", "me", 0, 0);
        }

        @Override
        public LeaseTimes times() {
            return TIMES;
        }

        @Override
        public boolean storageHeld() {
            return true;
        }
    }

    private void renew(String host, int slot) throws IOException {
        HostSlot content = new HostSlot(
                host, 1, nanos, PlaneView.OK, PlaneView.OK, 0, true, List.of(new SlotRun("vm of " + host, 1, false)));
        area.write(LeaseAreaLayout.slotOffset(slot), content.encode(), LeaseArea.Durability.ACKNOWLEDGED);
    }

    private void pass(int seconds, Map<String, Integer> renewing) throws IOException {
        for (long end = nanos + seconds * 1_000_000_000L; nanos < end; ) {
            for (var host : renewing.entrySet()) {
                renew(host.getKey(), host.getValue());
            }
            nanos += watch.step().toNanos();
        }
    }

    @Test
    void hostThatThePeersLoseIsAStrangerUntilItsLeaseHasExpired() throws IOException {
        Map<String, Integer> all = Map.of("me", 0, "peer", 1, "late", 249);
        watch.know(Set.of("peer", "late"), StrangerWatch.Turn.ALWAYS);
        pass(2, all);
        assertThat(watch.runs()).isEmpty();
        watch.know(Set.of("peer"), StrangerWatch.Turn.ALWAYS);
        pass(2, all);
        assertThat(watch.living()).extracting(seen -> seen.subject().hostId()).containsExactly("late");
        pass(7, Map.of());
        assertThat(watch.runs()).containsOnlyKeys("vm of late");
        pass(2, Map.of());
        assertThat(watch.runs()).isEmpty();
        assertThat(watch.living()).isEmpty();
    }

    @Test
    void aNewStrangerIsFoundInTurnAndOneThatReturnsToItsRunsInEveryRound() throws IOException {
        renew("back", 5);
        watch.know(Set.of(), new StrangerWatch.Turn(1, 3, () -> true));
        pass(10, Map.of());
        assertThat(watch.runs()).isEmpty();
        pass(22, Map.of("back", 5, "new", 6));
        assertThat(watch.runs()).containsOnlyKeys("vm of back");
        pass(60, Map.of("back", 5, "new", 6));
        assertThat(watch.runs()).containsOnlyKeys("vm of back", "vm of new");
    }

    @Test
    void aHostThatHearsNoLeaderLeavesNoSweepOut() throws IOException {
        watch.know(Set.of(), new StrangerWatch.Turn(1, 3, () -> false));
        pass(10, Map.of());
        pass(22, Map.of("new", 6));
        assertThat(watch.runs()).containsOnlyKeys("vm of new");
    }

    @Test
    void itSeeksUntilARenewalOfAStrangerHasShown() throws IOException {
        renew("late", 249);
        watch.know(Set.of("peer"), StrangerWatch.Turn.ALWAYS);
        while (watch.seeking()) {
            renew("late", 249);
            nanos += watch.step().toNanos();
        }
        assertThat(watch.living()).extracting(seen -> seen.subject().hostId()).containsExactly("late");

        watch.know(Set.of("peer", "late"), StrangerWatch.Turn.ALWAYS);
        assertThat(watch.seeking()).isTrue();
        watch.step();
        assertThat(watch.seeking()).isFalse();
    }

    @Test
    void slotThatADeadHostHasLeftIsNeverReportedAndCostsLittle() throws IOException {
        renew("removed", 5);
        watch.know(Set.of(), StrangerWatch.Turn.ALWAYS);
        pass(2, Map.of());
        assertThat(watch.living()).isEmpty();
        pass(8, Map.of());
        assertThat(watch.runs()).isEmpty();
        assertThat(watch.listing("vm of removed", 1)).contains("removed");
        assertThat(watch.listing("vm of removed", 2)).isEmpty();
        bytesRead = 0;
        pass(60, Map.of());
        assertThat(bytesRead).isEqualTo(2L * LeaseAreaLayout.SLOTS * LeaseAreaLayout.SECTOR_BYTES);
    }
}
