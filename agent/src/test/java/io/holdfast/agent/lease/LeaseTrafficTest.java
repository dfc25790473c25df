package io.holdfast.agent.lease;

import static io.holdfast.protocol.lease.LeaseAreaLayout.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.keeper.SteppedKeeper;
import io.holdfast.agent.storage.san.IdleGroup;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every loop of one host's keeper and agent on a lease area that counts, by a clock that the test moves. */
class LeaseTrafficTest {
    private static final long MILLI = 1_000_000;
    /** Every kind of lease area makes one request of so much at most. On Ceph it must also lie in one object. */
    private static final int REQUEST_BYTES = 1 << 16;

    @TempDir
    Path folder;

    private long now = 1000 * MILLI;

    /** The host of slot 0. The slots of the others move with the clock. */
    private final class Host implements LeaseArea {
        final MemoryLeaseArea disk = new MemoryLeaseArea(new MemoryLeaseArea.Disk());
        final Map<Integer, Long> diedNanos = new HashMap<>();
        final List<MailboxRecord> letters = new ArrayList<>();
        final List<Supplier<Duration>> loops = new ArrayList<>();
        final long[] due = new long[5];
        final SlotChoice choice = new SlotChoice(() -> now, () -> due[2] = 0);
        final LeaseObserver observer;
        final int hosts;
        int blockBytes = 512;
        long bytes;
        long requests;

        Host(int hosts, int witnesses, boolean suffice) throws IOException {
            this.hosts = hosts;
            write(0, new LeaseHeader("c", "d", 500, 3000, 500, 3000, 1000, 8000, 10_000).encode(), Durability.FLUSHED);
            Welcome.Builder welcome =
                    Welcome.newBuilder().setWitnesses(witnesses).setWitnessesSuffice(suffice);
            IntStream.range(0, hosts)
                    .forEach(slot -> welcome.addPeers(
                            Peer.newBuilder().setHostId("h" + slot).setLeaseSlot(slot)));
            choice.configure(welcome.build());
            var keeper = new SteppedKeeper(new OwnLease.Identity("c", "d", "h0", 0, 1), this, folder, () -> now);
            observer = new LeaseObserver(keeper.renewal, this, choice, () -> now, letters::add, () -> {});
            observer.watch(IntStream.range(1, hosts)
                    .mapToObj(slot -> new LeaseObserver.Subject("h" + slot, slot))
                    .toList());
            var strangers = new StrangerWatch(keeper.renewal, this::read, () -> now);
            strangers.know(
                    welcome.getPeersList().stream().map(Peer::getHostId).collect(Collectors.toSet()),
                    StrangerWatch.Turn.of(welcome.build(), () -> true));
            var way = new CopyGuard.Way(() -> this, true, Duration.ofMinutes(1), Duration.ZERO, () -> {});
            loops.addAll(keeper.loops);
            loops.addAll(
                    List.of(observer::step, strangers::step, new CopyGuard(keeper.renewal, keeper::status, way)::step));
            run(20_000);
        }

        void run(long millis) {
            bytes = 0;
            requests = 0;
            for (long end = now + millis * MILLI; now < end; now += 50 * MILLI) {
                for (int at = 0; at < due.length; at++) {
                    while (due[at] <= now) {
                        due[at] = now + loops.get(at).get().toNanos();
                    }
                }
            }
        }

        Map<Integer, Long> unchangedMillis() {
            return observer.observations().stream()
                    .collect(Collectors.toMap(seen -> seen.subject().slot(), seen -> seen.unchangedNanos() / MILLI));
        }

        private void count(long offset, int length) {
            bytes += length;
            requests += Math.ceilDiv(offset % REQUEST_BYTES + length, REQUEST_BYTES);
        }

        @Override
        public byte[] read(long offset, int length) throws IOException {
            if (length % blockBytes != 0) {
                throw new IOException("not a whole block");
            }
            count(offset, length);
            byte[] read = disk.read(offset, length);
            for (int at = 0; at < length; at += SECTOR_BYTES) {
                int slot = (int) ((offset + at - LeaseAreaLayout.slotOffset(0)) / SECTOR_BYTES);
                if (slot > 0 && slot < hosts) {
                    long sequence = diedNanos.getOrDefault(slot, now) / (500 * MILLI);
                    var content = new HostSlot("h" + slot, 1, sequence, PlaneView.OK, PlaneView.OK, 0, true, List.of());
                    System.arraycopy(content.encode(), 0, read, at, Math.min(length, SECTOR_BYTES));
                }
            }
            return read;
        }

        @Override
        public void write(long offset, byte[] data, Durability durability) throws IOException {
            count(offset, data.length);
            disk.write(offset, data, durability);
        }

        @Override
        public void close() {}
    }

    /** Counts over a whole turn of the search for strangers, in which all hosts do the same. */
    @ParameterizedTest
    @CsvSource({"50, 240, 5, false", "50, 240, 5, true", "250, 1230, 25, false", "250, 1230, 25, true"})
    void anIdleDatastoreCostsInProportionToItsHosts(int hosts, int seconds, double megabytes, boolean san)
            throws IOException {
        Host host = new Host(hosts, 3, true);
        // Only a shared path is looked at by its address. iSCSI and Ceph have neither loop.
        if (san) {
            host.loops.set(4, new IdleGroup(host)::step);
        }
        assertThat(megabytesASecond(host, seconds, san ? "a SAN" : "a shared path"))
                .isLessThan(megabytes);
        assertThat(host.requests).isLessThan(61L * seconds);
    }

    @ParameterizedTest
    @CsvSource({"8, 0, true", "50, 3, false", "250, 3, false"})
    void aSmallClusterAndAnOlderManagerHaveEverySlotRead(int hosts, int witnesses, boolean suffice) throws IOException {
        Host host = new Host(hosts, witnesses, suffice);
        assertThat(megabytesASecond(host, 30, "a shared path, all slots read"))
                .isGreaterThan(4.0 * hosts * hosts * SECTOR_BYTES / 1e6);
        assertThat(host.unchangedMillis()).hasSize(hosts - 1);
    }

    private static double megabytesASecond(Host host, int seconds, String which) {
        host.run(1000L * seconds);
        double megabytes = host.hosts * host.bytes / 1e6 / seconds;
        System.out.printf(
                "%d hosts on %s: %.1f MB/s, %d requests/s%n",
                host.hosts, which, megabytes, host.hosts * host.requests / seconds);
        return megabytes;
    }

    @Test
    void aDeadRackIsFoundAtOnceAndThenCostsOnlyWhatItsHostsHadRead() throws IOException {
        Host host = new Host(50, 3, true);
        assertThat(host.unchangedMillis()).containsOnlyKeys(1, 18, 35);
        List.of(1, 2, 3).forEach(slot -> host.diedNanos.put(slot, now));
        host.run(2100);
        assertThat(host.unchangedMillis().get(3)).isGreaterThanOrEqualTo(1000);
        host.run(100_000);
        assertThat(host.unchangedMillis()).containsOnlyKeys(1, 2, 3, 4, 18, 19, 20, 21, 35, 36, 37, 38);
        assertThat(host.unchangedMillis().get(3)).isGreaterThan(100_000);
    }

    @Test
    void aSlotThatWasUnreadShowsNeitherLifeNorAStandstillOfThatTime() throws IOException {
        Host host = new Host(50, 3, true);
        host.choice.suspected("h30");
        host.diedNanos.put(9, now);
        host.run(100_000);
        host.choice.suspected("h9");
        host.run(900);
        assertThat(host.unchangedMillis()).containsKey(8).doesNotContainKey(9);
        host.run(200);
        assertThat(host.unchangedMillis()).containsEntry(9, 1000L);
    }

    @ParameterizedTest
    @CsvSource({"512", "4096"})
    void aLetterArrivesInOneRoundThoughAReadHasMetItsWrite(int blockBytes) throws IOException {
        Host host = new Host(13, 3, true);
        host.blockBytes = blockBytes;
        host.run(1000);
        byte[] letter = new MailboxRecord(1, 1, new MailboxCommand.StopVm("vm", 1)).encode();
        for (int landed : List.of(512, SECTOR_BYTES)) {
            host.write(LeaseAreaLayout.mailboxOffset(0), Arrays.copyOf(letter, landed), LeaseArea.Durability.FLUSHED);
            host.run(250);
        }
        assertThat(host.letters).hasSize(1);
    }
}
