package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.MultipathDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells a thin array that a volume's blocks are free, or zeroes them. It goes in steps, so that neither the lease nor
 * the guests queue behind it for long. A discard is a write: the extents may be given away only after the writes in
 * flight.
 */
final class Discards {
    private static final long STEP_BYTES = 1L << 30;
    private static final long ZERO_STEP_BYTES = 64L << 20;

    private long done;

    static boolean takenBy(Path device) {
        Path limit = Path.of("/sys/block").resolve(device.getFileName()).resolve("queue/discard_max_bytes");
        return MultipathDevice.attribute(limit).matches("[1-9][0-9]*");
    }

    /** Writes zeros into the next part of the device. Gives the new offset, which at the end is the same. */
    static long zeroStep(Path device, long offset) throws IOException {
        long length = Math.min(ZERO_STEP_BYTES, VolumeGroup.deviceBytes(device) - offset);
        if (length > 0) {
            Tools.run(List.of(
                    "blkdiscard",
                    "--force",
                    "--zeroout",
                    "--offset=" + offset,
                    "--length=" + length,
                    device.toString()));
        }
        return offset + length;
    }

    /** Discards the next part of the device. True: that was the last one. */
    boolean step(Path device) throws IOException {
        long left = VolumeGroup.deviceBytes(device) - done;
        long length = Math.min(STEP_BYTES, left);
        Tools.run(List.of("blkdiscard", "--offset=" + done, "--length=" + length, device.toString()));
        done += length;
        return length == left;
    }
}
