package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.MultipathDevice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads a multipath device's table and status from the kernel, which answers also while no path works. The agent does
 * so every few seconds for each LUN, so it starts no {@code dmsetup} for it. The request is that of Linux'
 * {@code linux/dm-ioctl.h}.
 */
final class DeviceMapper {
    private static final long DM_TABLE_STATUS = 0xc138fd0cL;
    private static final int DM_VERSION_MAJOR = 4;
    private static final int DM_STATUS_TABLE_FLAG = 1 << 4;
    private static final int DM_BUFFER_FULL_FLAG = 1 << 8;

    // Offsets in struct dm_ioctl.
    private static final int DATA_SIZE = 12;
    private static final int DATA_START = 16;
    private static final int TARGET_COUNT = 20;
    private static final int FLAGS = 28;
    private static final int NAME = 48;
    private static final int HEADER_BYTES = 312;

    /** Of struct dm_target_spec. The target's text follows it. */
    private static final int TARGET_BYTES = 40;

    /** Enough for several hundred paths. */
    private static final int BUFFER_BYTES = 32 << 10;

    private DeviceMapper() {}

    /** The settings and paths of the device with this name. */
    static String table(String name) throws IOException {
        return ask(name, DM_STATUS_TABLE_FLAG);
    }

    /** The state of each path of a device such as /dev/dm-0. */
    static String status(Path device) throws IOException {
        Path name = Path.of("/sys/block").resolve(device.getFileName()).resolve("dm/name");
        return ask(MultipathDevice.attribute(name), 0);
    }

    /** The text of the first target. A multipath device has only one. */
    private static String ask(String name, int flags) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(0, DM_VERSION_MAJOR)
                .putInt(DATA_SIZE, BUFFER_BYTES)
                .putInt(DATA_START, HEADER_BYTES)
                .putInt(FLAGS, flags)
                .put(NAME, name.getBytes(StandardCharsets.UTF_8));
        int control = LibC.open("/dev/mapper/control", LibC.O_RDWR);
        try {
            LibC.ioctl("the device mapper's device " + name, control, DM_TABLE_STATUS, buffer.array());
        } finally {
            LibC.close(control);
        }
        if ((buffer.getInt(FLAGS) & DM_BUFFER_FULL_FLAG) != 0) {
            throw new IOException("device " + name + " has too many paths");
        }
        if (buffer.getInt(TARGET_COUNT) == 0) {
            return "";
        }
        int start = buffer.getInt(DATA_START) + TARGET_BYTES;
        int end = start;
        while (buffer.get(end) != 0) {
            end++;
        }
        return new String(buffer.array(), start, end - start, StandardCharsets.UTF_8);
    }
}
