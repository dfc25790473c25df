package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/** A device of Linux' {@code ipmi_devintf}. The offsets are those of {@code linux/ipmi.h} with 64 bits. */
final class IpmiDevice implements OwnBmc {
    private static final long IPMICTL_SEND_COMMAND = 0x8028690DL;
    private static final long IPMICTL_RECEIVE_MSG_TRUNC = 0xC030690BL;
    private static final int SYSTEM_INTERFACE = 0x0c;
    private static final short BMC_CHANNEL = 0x0f;
    private static final byte APP = 0x06;
    private static final int RESPONSE = 1;
    private static final int LONGEST_ADDRESS = 40;
    private static final int LONGEST_MESSAGE = 272;
    /** The driver gives a BMC up sooner, and answers in its place. So no requests pile up in the kernel. */
    private static final int ANSWER_MILLIS = 30_000;

    private static final Path WATCHDOG_DRIVER = Path.of("/sys/module/ipmi_watchdog");

    private final int descriptor;
    private long lastId;

    IpmiDevice(Path path) throws IOException {
        descriptor = LibC.open(path.toString(), LibC.O_RDWR);
    }

    @Override
    public byte[] ask(int command, byte... data) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(8, 4);
            address.set(JAVA_INT, 0, SYSTEM_INTERFACE);
            address.set(JAVA_SHORT, 4, BMC_CHANNEL);
            MemorySegment request = arena.allocate(40, 8);
            request.set(ADDRESS, 0, address);
            request.set(JAVA_INT, 8, (int) address.byteSize());
            request.set(JAVA_LONG, 16, ++lastId);
            request.set(JAVA_BYTE, 24, APP);
            request.set(JAVA_BYTE, 25, (byte) command);
            request.set(JAVA_SHORT, 26, (short) data.length);
            request.set(ADDRESS, 32, arena.allocateFrom(JAVA_BYTE, data));
            LibC.syscall("IPMI request", SystemCall.IOCTL, descriptor, IPMICTL_SEND_COMMAND, request.address(), 0);
            return answer(arena);
        }
    }

    private byte[] answer(Arena arena) throws IOException {
        if (!LibC.await(descriptor, false, ANSWER_MILLIS)) {
            throw new IOException("the BMC does not answer");
        }
        MemorySegment data = arena.allocate(LONGEST_MESSAGE);
        MemorySegment answer = arena.allocate(48, 8);
        answer.set(ADDRESS, 8, arena.allocate(LONGEST_ADDRESS, 4));
        answer.set(JAVA_INT, 16, LONGEST_ADDRESS);
        answer.set(JAVA_SHORT, 34, (short) LONGEST_MESSAGE);
        answer.set(ADDRESS, 40, data);
        LibC.syscall("IPMI answer", SystemCall.IOCTL, descriptor, IPMICTL_RECEIVE_MSG_TRUNC, answer.address(), 0);
        int length = answer.get(JAVA_SHORT, 34);
        if (answer.get(JAVA_INT, 0) != RESPONSE || answer.get(JAVA_LONG, 24) != lastId || length == 0) {
            throw new IOException("the BMC's answer does not fit the request");
        }
        return data.asSlice(0, length).toArray(JAVA_BYTE);
    }

    @Override
    public boolean kernelOwnsTimer() {
        return Files.exists(WATCHDOG_DRIVER);
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
