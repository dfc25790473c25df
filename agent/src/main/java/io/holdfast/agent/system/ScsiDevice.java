package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * Sends SCSI commands down one path, by Linux's SG_IO. A program such as sg_persist could outlive the agent, and send
 * its command when the next agent no longer reckons with it.
 */
public final class ScsiDevice implements AutoCloseable {
    private static final int SG_IO = 0x2285;
    private static final int TO_DEVICE = -2;
    private static final int FROM_DEVICE = -3;
    /** The kernel's own default. After a time-out it may reset the LUN, which disturbs every host. */
    private static final int TIMEOUT_MILLIS = 30_000;

    // Offsets in struct sg_io_hdr, with pointers of 64 bits.
    private static final int HEADER_BYTES = 88;
    private static final int DIRECTION = 4;
    private static final int COMMAND_LENGTH = 8;
    private static final int SENSE_LENGTH = 9;
    private static final int DATA_LENGTH = 12;
    private static final int DATA = 16;
    private static final int COMMAND = 24;
    private static final int SENSE = 32;
    private static final int TIMEOUT = 40;
    private static final int STATUS = 64;
    private static final int HOST_STATUS = 68;
    private static final int DRIVER_STATUS = 70;

    private static final int SENSE_BYTES = 64;
    private static final int CHECK_CONDITION = 0x02;
    private static final int RESERVATION_CONFLICT = 0x18;
    private static final int ILLEGAL_REQUEST = 0x05;
    private static final int UNIT_ATTENTION = 0x06;
    private static final int MOST_ATTENTIONS = 8;

    /** The array has answered that it has not carried the command out. After any other error it may still do so. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean conflict;

        /** @param conflict because of a reservation; otherwise the array does not know the command */
        public Refused(boolean conflict) {
            super(conflict ? "reservation conflict" : "the array does not know the command");
            this.conflict = conflict;
        }

        /** Whether a reservation was the reason. */
        public boolean conflict() {
            return conflict;
        }
    }

    private final Path device;
    private final int descriptor;

    /** Opens it for reading only: the kernel asks for CAP_SYS_RAWIO instead, and udev does not probe it again. */
    public ScsiDevice(Path device) throws IOException {
        this.device = device;
        descriptor = LibC.open(device.toString(), LibC.O_NONBLOCK);
    }

    /** A command that fetches up to so many bytes. The rest are zeros. */
    public byte[] fetch(byte[] command, int length) throws IOException {
        return run(command, new byte[length], FROM_DEVICE);
    }

    /** A command that brings these bytes. */
    public void send(byte[] command, byte[] data) throws IOException {
        run(command, data, TO_DEVICE);
    }

    private byte[] run(byte[] command, byte[] bytes, int direction) throws IOException {
        for (int tries = 1; ; tries++) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment data = arena.allocateFrom(JAVA_BYTE, bytes);
                MemorySegment sense = arena.allocate(SENSE_BYTES);
                MemorySegment header = arena.allocate(HEADER_BYTES, Long.BYTES);
                header.set(JAVA_INT, 0, 'S');
                header.set(JAVA_INT, DIRECTION, direction);
                header.set(JAVA_BYTE, COMMAND_LENGTH, (byte) command.length);
                header.set(JAVA_BYTE, SENSE_LENGTH, (byte) SENSE_BYTES);
                header.set(JAVA_INT, DATA_LENGTH, bytes.length);
                header.set(ADDRESS, DATA, data);
                header.set(ADDRESS, COMMAND, arena.allocateFrom(JAVA_BYTE, command));
                header.set(ADDRESS, SENSE, sense);
                header.set(JAVA_INT, TIMEOUT, TIMEOUT_MILLIS);
                LibC.syscall("SCSI command to " + device, SystemCall.IOCTL, descriptor, SG_IO, header.address(), 0);
                int status = header.get(JAVA_BYTE, STATUS);
                int transport = header.get(JAVA_SHORT, HOST_STATUS) | header.get(JAVA_SHORT, DRIVER_STATUS);
                int key = status == CHECK_CONDITION ? senseKey(sense) : 0;
                if (status == 0 && transport == 0) {
                    return data.toArray(JAVA_BYTE);
                }
                if (status == RESERVATION_CONFLICT || key == ILLEGAL_REQUEST) {
                    throw new Refused(status == RESERVATION_CONFLICT);
                }
                // With a unit attention the array tells of some change, instead of carrying the command out.
                if (key != UNIT_ATTENTION || tries == MOST_ATTENTIONS) {
                    throw new IOException("a SCSI command to " + device + " has failed: status " + status
                            + ", sense key " + key + ", transport " + transport);
                }
            }
        }
    }

    private static int senseKey(MemorySegment sense) {
        boolean descriptorFormat = (sense.get(JAVA_BYTE, 0) & 0x7f) >= 0x72;
        return sense.get(JAVA_BYTE, descriptorFormat ? 1 : 2) & 0x0f;
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
