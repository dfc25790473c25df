package io.holdfast.protocol.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The lease area that three hosts of each release have really written, with two VMs and a failover, is read whole. */
class ReleasedLeaseAreaTest {
    private static final int SECTOR = LeaseAreaLayout.SECTOR_BYTES;

    static List<Path> areas() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../compatibility/releases"))) {
            return files.filter(file -> file.endsWith("lease-area.gz")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("areas")
    void everyRecordIsRead(Path file) throws IOException {
        byte[] area = read(file);

        assertThat(records(area, 1, at -> LeaseAreaLayout.HEADER_OFFSET, SECTOR, LeaseHeader::decode))
                .singleElement()
                .satisfies(header -> assertThat(header.expiryMillis()).isEqualTo(15_000));
        List<HostSlot> slots =
                records(area, LeaseAreaLayout.SLOTS, LeaseAreaLayout::slotOffset, SECTOR, HostSlot::decode);
        assertThat(slots).hasSize(3).allMatch(slot -> slot.generation() > 0 && slot.sequence() > 0 && slot.complete());
        records(area, LeaseAreaLayout.SLOTS, LeaseAreaLayout::mailboxOffset, SECTOR, MailboxRecord::decode);
        List<OwnershipRecord> owners = records(
                area,
                LeaseAreaLayout.OWNERSHIP_RECORDS,
                LeaseAreaLayout::ownershipOffset,
                LeaseAreaLayout.OWNERSHIP_BYTES,
                OwnershipRecord::decode);
        assertThat(owners).hasSize(2).anyMatch(owner -> owner.run() > 1);
        assertThat(owners)
                .as("each owner's slot names its run")
                .allMatch(owner -> slots.stream()
                        .anyMatch(slot -> slot.hostId().equals(owner.hostId())
                                && slot.runs().contains(new SlotRun(owner.vmId(), owner.run(), false))));
    }

    @ParameterizedTest
    @MethodSource("areas")
    void aNewerLayoutIsRefusedByItsNumber(Path file) throws IOException {
        byte[] header = Arrays.copyOf(read(file), SECTOR);
        header["HOLDFAST".length() + 1] = 99;

        assertThat(LeaseHeader.decode(header))
                .isInstanceOfSatisfying(
                        Decoded.Unreadable.class,
                        refused -> assertThat(refused.why()).contains("layout version 99"));
    }

    private static byte[] read(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return in.readAllBytes();
        }
    }

    private static <T> List<T> records(
            byte[] area, int count, IntToLongFunction offsets, int size, Function<byte[], Decoded<T>> decoder) {
        List<T> found = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            int at = (int) offsets.applyAsLong(index);
            Decoded<T> decoded = decoder.apply(Arrays.copyOfRange(area, at, at + size));
            assertThat(decoded).isNotInstanceOf(Decoded.Unreadable.class);
            if (decoded instanceof Decoded.Present<T>(T record)) {
                found.add(record);
            }
        }
        return found;
    }
}
