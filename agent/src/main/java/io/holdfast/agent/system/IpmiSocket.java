package io.holdfast.agent.system;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * OpenIPMI's BMC simulator behind a Unix socket, for a host without a kernel of its own. Its codec "VM" frames a
 * message: sequence number, network function, command, data, checksum, and an end mark.
 */
final class IpmiSocket implements OwnBmc {
    private static final int END_OF_MESSAGE = 0xa0;
    /** Ends what the simulator tells a virtual machine, such as its version. */
    private static final int END_OF_CONTROL = 0xa1;

    private static final int ESCAPE = 0xaa;
    private static final int ESCAPED = 0x10;
    private static final int APP = 0x06 << 2;
    private static final int HEADER = 3;
    private static final int LONGEST_FRAME = 1024;

    private final SocketChannel channel;
    private final InputStream in;
    private byte sequence;

    IpmiSocket(Path path) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(path));
        in = new BufferedInputStream(Channels.newInputStream(channel), LONGEST_FRAME);
    }

    @Override
    public byte[] ask(int command, byte... data) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(HEADER + data.length + 1);
        message.put(++sequence).put((byte) APP).put((byte) command).put(data);
        message.put((byte) -sum(message.array()));
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        for (byte each : message.array()) {
            int value = each & 0xff;
            if (value == END_OF_MESSAGE || value == END_OF_CONTROL || value == ESCAPE) {
                frame.write(ESCAPE);
                value |= ESCAPED;
            }
            frame.write(value);
        }
        frame.write(END_OF_MESSAGE);
        channel.write(ByteBuffer.wrap(frame.toByteArray()));
        byte[] answer = nextMessage();
        if (answer.length < HEADER + 2 || answer[0] != sequence || sum(answer) != 0) {
            throw new IOException("the BMC's answer does not fit the request");
        }
        return Arrays.copyOfRange(answer, HEADER, answer.length - 1);
    }

    private byte[] nextMessage() throws IOException {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        for (int value = in.read(); value != END_OF_MESSAGE; value = in.read()) {
            if (value < 0 || message.size() > LONGEST_FRAME) {
                throw new IOException("the BMC's answer breaks off");
            } else if (value == END_OF_CONTROL) {
                message.reset();
            } else {
                message.write(value == ESCAPE ? in.read() & ~ESCAPED : value);
            }
        }
        return message.toByteArray();
    }

    private static byte sum(byte[] bytes) {
        int sum = 0;
        for (byte each : bytes) {
            sum += each;
        }
        return (byte) sum;
    }

    @Override
    public boolean kernelOwnsTimer() {
        return false;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException gone) {
            // Nothing is left to be sent.
        }
    }
}
