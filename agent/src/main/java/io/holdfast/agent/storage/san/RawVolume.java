package io.holdfast.agent.storage.san;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.DiskSource;
import io.holdfast.agent.xml.Xml;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shared disk in a logical volume: a header, the guests' bytes, and a margin. The guests reach neither end of the
 * device. So no host takes their RAID, volume group or file system for its own, or the volume for a QCOW2.
 */
record RawVolume(Path device, long sizeBytes) {
    static final long MARGIN_BYTES = 8L << 20;

    /** Then come the version and the size, each after a blank, and zeros. */
    private static final String MARK = "holdfast-shared-disk";

    private static final Pattern HEADER = Pattern.compile(MARK + " 1 ([0-9]{1,18})\0+");
    private static final int HEADER_BYTES = 4096;

    /** The least size of its logical volume. */
    static long roomFor(long sizeBytes) {
        return sizeBytes + 2 * MARGIN_BYTES;
    }

    /** Empty: the device holds no shared disk. */
    static Optional<RawVolume> on(Path device) throws IOException {
        try (FileLeaseArea bytes = new FileLeaseArea(device)) {
            String text = new String(bytes.read(0, HEADER_BYTES), StandardCharsets.ISO_8859_1);
            Matcher header = HEADER.matcher(text);
            if (header.matches()) {
                return Optional.of(new RawVolume(device, Long.parseLong(header.group(1))));
            }
            if (text.startsWith(MARK)) {
                throw new IOException(device + " is a shared disk of a newer version; upgrade this agent");
            }
            return Optional.empty();
        }
    }

    /** Erases what deleted volumes have left in the extents, and writes the header. */
    void layOut() throws IOException, InterruptedException {
        long end = VolumeGroup.deviceBytes(device);
        for (long at = 0; at < end; ) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            at = Discards.zeroStep(device, at);
        }
        try (FileChannel zeroed = FileChannel.open(device, StandardOpenOption.WRITE);
                FileLeaseArea bytes = new FileLeaseArea(device)) {
            zeroed.force(true);
            byte[] header = (MARK + " 1 " + sizeBytes).getBytes(StandardCharsets.ISO_8859_1);
            bytes.write(0, Arrays.copyOf(header, HEADER_BYTES), LeaseArea.Durability.FLUSHED);
        }
    }

    /** For QEMU's tools. */
    Image image() {
        return Image.of("host_device", device).slice(MARGIN_BYTES, sizeBytes);
    }

    DiskSource source() {
        Xml slice = element("slice")
                .with("type", "storage")
                .with("offset", MARGIN_BYTES)
                .with("size", sizeBytes);
        return new DiskSource(
                "block",
                element("source").with("dev", device).add(element("slices").add(slice)));
    }
}
