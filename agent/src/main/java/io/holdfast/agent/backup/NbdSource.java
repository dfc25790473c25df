package io.holdfast.agent.backup;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Executor;

/** Serves a disk to one client over NBD, read only, with simple replies (NBD's protocol description). */
public final class NbdSource {
    private static final int EXPORT_NAME = 1;
    private static final int INFO = 6;
    private static final int GO = 7;
    private static final int ACKNOWLEDGED = 1;
    private static final int INFORMATION = 3;
    private static final int UNSUPPORTED = 0x80000001;
    private static final short OF_EXPORT = 0;
    private static final short OF_BLOCK_SIZES = 3;
    private static final short READ_ONLY = 3;
    private static final int PREFERRED_BYTES = 4096;
    private static final int MOST_BYTES = 2 << 20;

    private static final int REQUEST_MARK = 0x25609513;
    private static final int ANSWER_MARK = 0x67446698;
    private static final int READ = 0;
    private static final int IO_ERROR = 5;
    private static final int INVALID = 22;

    /** Is called by several threads at once. */
    public interface Disk {
        List<ByteBuffer> read(long offset, int bytes) throws IOException, InterruptedException;
    }

    private final SocketChannel client;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final long sizeBytes;
    private final int mostBytes;
    private final Disk disk;

    NbdSource(SocketChannel client, long sizeBytes, Disk disk) {
        this(client, sizeBytes, MOST_BYTES, disk);
    }

    /** @param mostBytes of one request */
    public NbdSource(SocketChannel client, long sizeBytes, int mostBytes, Disk disk) {
        this.mostBytes = mostBytes;
        this.client = client;
        this.sizeBytes = sizeBytes;
        this.disk = disk;
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(client)));
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(client)));
    }

    /** Returns when the client has gone, or has asked for anything but a read. */
    public void serve(Executor readers) {
        try (client) {
            negotiate();
            while (in.readInt() == REQUEST_MARK) {
                short _ = in.readShort();
                short command = in.readShort();
                long handle = in.readLong();
                long offset = in.readLong();
                int bytes = in.readInt();
                if (command != READ) {
                    return;
                }
                readers.execute(() -> read(handle, offset, bytes));
            }
        } catch (IOException gone) {
            // QEMU connects again when it needs more.
        }
    }

    private void negotiate() throws IOException {
        out.writeLong(NbdGate.SERVER_MARK);
        out.writeLong(NbdGate.OPTION_MARK);
        out.writeShort(NbdGate.FIXED_NEWSTYLE_WITHOUT_ZEROES);
        out.flush();
        int _ = in.readInt();
        for (int option = 0; option != GO; ) {
            boolean marked = in.readLong() == NbdGate.OPTION_MARK;
            option = in.readInt();
            // The oldest option can't tell a client how much it may read at once.
            if (!marked || option == EXPORT_NAME) {
                throw new IOException("the client is too old");
            }
            in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
            if (option == GO || option == INFO) {
                reply(option, INFORMATION, Short.BYTES + Long.BYTES + Short.BYTES);
                out.writeShort(OF_EXPORT);
                out.writeLong(sizeBytes);
                out.writeShort(READ_ONLY);
                reply(option, INFORMATION, Short.BYTES + 3 * Integer.BYTES);
                out.writeShort(OF_BLOCK_SIZES);
                out.writeInt(1);
                out.writeInt(PREFERRED_BYTES);
                out.writeInt(mostBytes);
            }
            reply(option, option == GO || option == INFO ? ACKNOWLEDGED : UNSUPPORTED, 0);
            out.flush();
        }
    }

    private void reply(int option, int kind, int bytes) throws IOException {
        out.writeLong(NbdGate.REPLY_MARK);
        out.writeInt(option);
        out.writeInt(kind);
        out.writeInt(bytes);
    }

    private void read(long handle, long offset, int bytes) {
        if (offset < 0 || bytes < 0 || bytes > mostBytes || offset > sizeBytes - bytes) {
            answer(handle, INVALID, List.of());
            return;
        }
        try {
            answer(handle, 0, disk.read(offset, bytes));
        } catch (IOException | InterruptedException | RuntimeException unread) {
            answer(handle, IO_ERROR, List.of());
        }
    }

    private synchronized void answer(long handle, int error, List<ByteBuffer> pieces) {
        try {
            out.writeInt(ANSWER_MARK);
            out.writeInt(error);
            out.writeLong(handle);
            for (ByteBuffer piece : pieces) {
                out.write(piece.array(), piece.position(), piece.remaining());
            }
            out.flush();
        } catch (IOException gone) {
            // The thread that takes its requests sees that too.
        }
    }
}
