package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The kernel's neighbour table, for ARP and IPv6: see rtnetlink(7). A packet waits there while its next hop does not
 * answer. It outlives its connection and its process, and is sent when the link returns.
 */
public final class Neighbours {
    private static final short NLMSG_ERROR = 2;
    private static final short NLMSG_DONE = 3;
    private static final short RTM_NEWNEIGH = 28;
    private static final short RTM_DELNEIGH = 29;
    private static final short RTM_GETNEIGH = 30;
    private static final short NLM_F_REQUEST = 1;
    private static final short NLM_F_ACK = 4;
    private static final short NLM_F_DUMP = 0x300;
    private static final short NUD_INCOMPLETE = 1;
    private static final int ENOENT = 2;
    private static final int ENODEV = 19;

    private static final int HEADER_BYTES = 16;
    private static final int ENTRY_BYTES = 12;
    private static final int TYPE_AT = 4;
    private static final int STATE_AT = 8;
    /** The kernel fills no more into one answer. */
    private static final int ANSWER_BYTES = 32 * 1024;
    /** A long listing can skip an entry while others go. */
    private static final int LISTINGS = 2;

    private Neighbours() {}

    /**
     * Drops every packet that waits for a neighbour, as the kernel does itself after 3 s. Living connections send
     * theirs again. It blocks while somebody changes a network device.
     *
     * @throws IOException also when a packet may wait, and this process lacks CAP_NET_ADMIN
     */
    public static void dropWaitingPackets() throws IOException {
        try (RawSocket kernel = RawSocket.ofRouting()) {
            for (int listing = 0; listing < LISTINGS; listing++) {
                for (ByteBuffer entry : ask(kernel, RTM_GETNEIGH, NLM_F_DUMP, ByteBuffer.allocate(ENTRY_BYTES))) {
                    if ((entry.getShort(STATE_AT) & NUD_INCOMPLETE) != 0) {
                        delete(kernel, entry);
                    }
                }
            }
        }
    }

    private static void delete(RawSocket kernel, ByteBuffer entry) throws IOException {
        try {
            ask(kernel, RTM_DELNEIGH, NLM_F_ACK, entry);
        } catch (LibC.NativeException e) {
            if (e.errno() != ENOENT && e.errno() != ENODEV) {
                throw e;
            }
        }
    }

    /** Gives the entries in the answer. The kernel makes each part of it within this thread's own calls. */
    private static List<ByteBuffer> ask(RawSocket kernel, short type, short flags, ByteBuffer body) throws IOException {
        int length = HEADER_BYTES + body.remaining();
        kernel.send(ByteBuffer.allocate(length)
                .order(ByteOrder.nativeOrder())
                .putInt(length)
                .putShort(type)
                .putShort((short) (NLM_F_REQUEST | flags))
                .position(HEADER_BYTES)
                .put(body)
                .array());
        List<ByteBuffer> entries = new ArrayList<>();
        while (true) {
            ByteBuffer part = ByteBuffer.wrap(kernel.receive(0, ANSWER_BYTES)).order(ByteOrder.nativeOrder());
            if (part.limit() < HEADER_BYTES) {
                throw new IOException("the kernel's answer about its neighbours breaks off");
            }
            for (int at = 0; at < part.limit(); at += (part.getInt(at) + 3) & ~3) {
                short kind = part.getShort(at + TYPE_AT);
                ByteBuffer content = part.slice(at + HEADER_BYTES, part.getInt(at) - HEADER_BYTES)
                        .order(ByteOrder.nativeOrder());
                if (kind == RTM_NEWNEIGH) {
                    entries.add(content);
                } else if (kind == NLMSG_DONE || kind == NLMSG_ERROR) {
                    if (content.getInt(0) < 0) {
                        throw new LibC.NativeException("the neighbour table", -content.getInt(0));
                    }
                    return entries;
                }
            }
        }
    }
}
