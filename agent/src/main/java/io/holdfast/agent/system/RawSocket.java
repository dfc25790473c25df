package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Sockets that Java has no class for: see rtnetlink(7) and packet(7). */
public final class RawSocket implements AutoCloseable {
    private static final short AF_NETLINK = 16;
    private static final short AF_PACKET = 17;
    private static final int SOCK_RAW = 3;
    private static final int LINK_GROUP = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;
    private static final int SOL_PACKET = 263;
    private static final int PACKET_ADD_MEMBERSHIP = 1;
    private static final short ALL_PROTOCOLS = 0x0300;
    private static final int ENOBUFS = 105;
    private static final int LONGEST = 256;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int NETLINK_ISCSI = 8;
    private static final short NLMSG_ERROR = 2;
    private static final short NLMSG_DONE = 3;
    private static final short NLM_F_REQUEST = 1;
    public static final short NLM_F_ACK = 4;
    public static final short NLM_F_DUMP = 0x300;
    private static final int HEADER_BYTES = 16;
    private static final int TYPE_AT = 4;
    /** The kernel fills no more into one answer. */
    private static final int ANSWER_BYTES = 32 * 1024;

    private final int descriptor;

    private RawSocket(int family) throws IOException {
        this(family, 0);
    }

    private RawSocket(int family, int protocol) throws IOException {
        descriptor = (int) LibC.syscall(
                "socket", SystemCall.SOCKET, family, SOCK_RAW | LibC.O_NONBLOCK | LibC.O_CLOEXEC, protocol, 0);
    }

    /** For questions and orders to the kernel's routing. */
    static RawSocket ofRouting() throws IOException {
        return new RawSocket(AF_NETLINK);
    }

    /** For questions and orders about other sockets: see sock_diag(7). */
    public static RawSocket ofSockets() throws IOException {
        return new RawSocket(AF_NETLINK, NETLINK_SOCK_DIAG);
    }

    /** For orders to the kernel's iSCSI initiator. */
    public static RawSocket ofIscsi() throws IOException {
        return new RawSocket(AF_NETLINK, NETLINK_ISCSI);
    }

    /** Receives a message whenever a link of this host comes, goes or changes. */
    public static RawSocket ofLinkEvents() throws IOException {
        RawSocket socket = new RawSocket(AF_NETLINK);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(12, 4);
            address.set(JAVA_SHORT, 0, AF_NETLINK);
            address.set(JAVA_INT, 8, LINK_GROUP);
            return socket.bind(address);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends whole frames over a card, and receives those of one EtherType, also at a multicast address. */
    public static RawSocket ofFrames(int cardIndex, int etherType, byte[] multicast) throws IOException {
        RawSocket socket = new RawSocket(AF_PACKET);
        try (Arena arena = Arena.ofConfined()) {
            // On a card of Open vSwitch, only a socket for all protocols sees frames. This program picks: load the
            // EtherType, compare it, take the frame or drop it.
            MemorySegment program = arena.allocateFrom(JAVA_INT, 0x28, 12, 0x15 | 1 << 24, etherType, 6, LONGEST, 6, 0);
            MemorySegment filter = arena.allocate(16, 8);
            filter.set(JAVA_SHORT, 0, (short) 4);
            filter.set(ADDRESS, 8, program);
            LibC.setOption(socket.descriptor, SOL_SOCKET, SO_ATTACH_FILTER, filter);
            MemorySegment group = arena.allocateFrom(JAVA_INT, cardIndex, multicast.length << 16, 0, 0);
            group.asSlice(8).copyFrom(MemorySegment.ofArray(multicast));
            LibC.setOption(socket.descriptor, SOL_PACKET, PACKET_ADD_MEMBERSHIP, group);
            return socket.bind(arena.allocateFrom(JAVA_INT, AF_PACKET | ALL_PROTOCOLS << 16, cardIndex, 0, 0, 0));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private RawSocket bind(MemorySegment address) throws IOException {
        LibC.syscall("bind", SystemCall.BIND, descriptor, address.address(), address.byteSize(), 0);
        return this;
    }

    /** Sends one message. */
    public void send(byte[] message) throws IOException {
        LibC.write(descriptor, message);
    }

    /** The beginning of the next message; empty: none has come in time. Lost messages show as one of a single 0. */
    public byte[] receive(int timeoutMillis) throws IOException {
        return receive(timeoutMillis, LONGEST);
    }

    byte[] receive(int timeoutMillis, int mostBytes) throws IOException {
        if (!LibC.await(descriptor, false, timeoutMillis)) {
            return new byte[0];
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(mostBytes);
            return room.asSlice(0, LibC.syscall("read", SystemCall.READ, descriptor, room.address(), mostBytes, 0))
                    .toArray(JAVA_BYTE);
        } catch (LibC.NativeException e) {
            if (e.errno() == ENOBUFS) {
                return new byte[1];
            }
            throw e;
        }
    }

    /** Sends a netlink request, and reads no answer. */
    public void request(short type, short flags, ByteBuffer body) throws IOException {
        int length = HEADER_BYTES + body.remaining();
        send(ByteBuffer.allocate(length)
                .order(ByteOrder.nativeOrder())
                .putInt(length)
                .putShort(type)
                .putShort((short) (NLM_F_REQUEST | flags))
                .position(HEADER_BYTES)
                .put(body)
                .array());
    }

    /**
     * Gives the entries in the answer to a netlink request. The kernel makes each part of it within this thread's own
     * calls.
     */
    public List<ByteBuffer> ask(short type, short flags, ByteBuffer body) throws IOException {
        request(type, flags, body);
        List<ByteBuffer> entries = new ArrayList<>();
        while (true) {
            ByteBuffer part = ByteBuffer.wrap(receive(0, ANSWER_BYTES)).order(ByteOrder.nativeOrder());
            if (part.limit() < HEADER_BYTES) {
                throw new IOException("the kernel's answer about its network breaks off");
            }
            for (int at = 0; at < part.limit(); at += (part.getInt(at) + 3) & ~3) {
                short kind = part.getShort(at + TYPE_AT);
                ByteBuffer content = part.slice(at + HEADER_BYTES, part.getInt(at) - HEADER_BYTES)
                        .order(ByteOrder.nativeOrder());
                if (kind == NLMSG_DONE || kind == NLMSG_ERROR) {
                    if (content.getInt(0) < 0) {
                        throw new LibC.NativeException("netlink", -content.getInt(0));
                    }
                    return entries;
                }
                entries.add(content);
            }
        }
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
