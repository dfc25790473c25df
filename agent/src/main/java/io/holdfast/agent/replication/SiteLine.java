package io.holdfast.agent.replication;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import io.holdfast.agent.link.OwnCertificate;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.Zstd;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.SiteLink;
import io.holdfast.protocol.replica.FromReplica;
import io.holdfast.protocol.replica.ToReplica;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;

/**
 * The connection of one VM to its replica. The caller first names its certificate, since each peer site is shown
 * another one. Frames follow within TLS. A frame begins with a number: the length of a {@link Batch}, or that of a
 * message with all bits turned. The length of a compressed batch has bit 30 set, and does not count the number itself.
 *
 * <p>One thread uses the line and then closes it. Any thread may {@link #cut} it.
 */
final class SiteLine implements AutoCloseable {
    /** Of all that follows the offer. */
    static final int VERSION = 1;

    private static final String MAGIC = "HOLDREPL";
    private static final int NAME_BYTES = MAGIC.length() + 32;
    private static final int OPEN_MILLIS = 10_000;
    private static final int DEAD_LINK_MILLIS = 20_000;
    private static final int KEEPALIVE_SECONDS = 3;
    /** A receiver whose kernel still answers may be busy with a large point or a snapshot. */
    private static final int BUSY_MILLIS = 120_000;

    private static final int MOST_MESSAGE_BYTES = 128 << 10;
    private static final int SLICE_BYTES = 32 << 10;
    private static final int COMPRESSED = 1 << 30;

    private final Socket socket;
    private final GnuTls tls;
    private boolean closed;

    SiteLine(EpollSocketChannel channel) {
        channel.config()
                .setTcpNoDelay(true)
                .setKeepAlive(true)
                .setTcpKeepIdle(KEEPALIVE_SECONDS)
                .setTcpKeepIntvl(KEEPALIVE_SECONDS)
                .setTcpUserTimeout(DEAD_LINK_MILLIS);
        socket = (Socket) channel.fd();
        tls = new GnuTls(socket.intValue());
    }

    /** One that is yet to dial. */
    static SiteLine unconnected() {
        Epoll.ensureAvailability();
        return new SiteLine(new EpollSocketChannel());
    }

    static InetSocketAddress address(String text) throws IOException {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IOException("'" + text + "' is not address:port");
        }
        return new InetSocketAddress(
                InetAddress.getByName(text.substring(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    }

    void dial(String receiver, SiteLink link) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            if (!socket.connect(address(receiver))
                    && !(LibC.await(socket.intValue(), true, OPEN_MILLIS) && socket.finishConnect())) {
                throw new IOException("it does not answer");
            }
            socket.sendAddress(arena.allocateFrom(name(link.getCertificate())).address(), 0, NAME_BYTES);
            shakeHands(false, link);
            tls.giveUpAfter(BUSY_MILLIS);
        } catch (IOException e) {
            throw new IOException("no connection to the peer site's host " + receiver + ": " + Problem.of(e), e);
        }
    }

    /** Gives the link whose peer has called. */
    SiteLink answer(List<SiteLink> links) throws IOException {
        String caller = caller();
        SiteLink link = links.stream()
                .filter(each -> name(each.getPeerCertificate()).equals(caller))
                .findFirst()
                .orElseThrow(() -> new IOException("the caller is no peer site"));
        shakeHands(true, link);
        tls.giveUpAfter(OPEN_MILLIS);
        return link;
    }

    /** From now on only a dead link ends a wait: the sender decides when it speaks. */
    void bePatient() {
        tls.giveUpAfter(Long.MAX_VALUE);
    }

    private String caller() throws IOException {
        long deadline = Waits.nowMillis() + OPEN_MILLIS;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(NAME_BYTES + 1);
            for (int at = 0; at < NAME_BYTES; ) {
                boolean ready = LibC.await(socket.intValue(), false, (int) Math.max(0, deadline - Waits.nowMillis()));
                int more = ready ? socket.recvAddress(name.address(), at, NAME_BYTES) : -1;
                if (more < 0) {
                    throw new IOException("the caller does not say who it is");
                }
                at += more;
            }
            return name.getString(0);
        }
    }

    private static String name(ByteString certificate) {
        return MAGIC + Names.of(certificate);
    }

    private void shakeHands(boolean server, SiteLink link) throws IOException {
        byte[] certificate = link.getCertificate().toByteArray();
        try {
            var key = (ECPrivateKey) KeyFactory.getInstance("EC")
                    .generatePrivate(new PKCS8EncodedKeySpec(link.getKey().toByteArray()));
            tls.shakeHandsPinned(
                    server,
                    certificate,
                    OwnCertificate.wholeKey(key, certificate),
                    link.getPeerCertificate().toByteArray(),
                    OPEN_MILLIS);
        } catch (GeneralSecurityException e) {
            throw new IOException("this site's key can't be used: " + e.getMessage(), e);
        }
    }

    void send(MessageLite message) throws IOException {
        byte[] bytes = message.toByteArray();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment frame = arena.allocate((long) Integer.BYTES + bytes.length);
            frame.asByteBuffer().putInt(~bytes.length).put(bytes);
            tls.send(frame);
        }
    }

    /** Gives how many bytes it has taken on the link. A batch that does not shrink goes as it is. */
    long send(Batch batch, Bandwidth bandwidth, boolean compress) throws IOException {
        MemorySegment frame = MemorySegment.ofBuffer(batch.bytes(batch.length()));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(batch.length());
            long length = compress ? Zstd.compress(frame, room.asSlice(Integer.BYTES)) : -1;
            if (length > 0) {
                room.asByteBuffer().putInt((int) length | COMPRESSED);
                frame = room.asSlice(0, Integer.BYTES + length);
            }
            sendPaced(frame, bandwidth);
            return frame.byteSize();
        }
    }

    void sendPaced(MemorySegment all, Bandwidth bandwidth) throws IOException {
        for (long at = 0; at < all.byteSize(); at += SLICE_BYTES) {
            int length = (int) Math.min(SLICE_BYTES, all.byteSize() - at);
            long wait = bandwidth.waitMillis(length, System.nanoTime());
            if (wait > 0) {
                Waits.sleep(wait);
            }
            tls.send(all.asSlice(at, length));
        }
    }

    /** The number that begins the next frame. It is negative for a message. */
    int frame() throws IOException {
        return ByteBuffer.wrap(bytes(Integer.BYTES)).getInt();
    }

    byte[] message(int frame) throws IOException {
        if (frame >= 0 || ~frame > MOST_MESSAGE_BYTES) {
            throw new IOException("a message of the peer site is malformed");
        }
        return bytes(~frame);
    }

    void batch(int frame, Batch into) throws IOException {
        int length = frame & ~COMPRESSED;
        requireSoundBatch(length >= Integer.BYTES && length <= Batch.MOST_BYTES);
        if (length == frame) {
            fill(MemorySegment.ofBuffer(into.bytes(frame).putInt(frame)));
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment compressed = arena.allocate(length);
            fill(compressed);
            long whole = Zstd.decompress(compressed, MemorySegment.ofBuffer(into.bytes(Batch.MOST_BYTES)));
            requireSoundBatch(whole >= Integer.BYTES && whole == into.length());
        }
    }

    private static void requireSoundBatch(boolean sound) throws IOException {
        if (!sound) {
            throw new IOException("a batch of the peer site is malformed");
        }
    }

    /** The receiver's next answer. Its refusal is thrown. */
    FromReplica reply() throws IOException {
        FromReplica reply = FromReplica.parseFrom(message(frame()));
        if (!reply.getRefusal().isEmpty()) {
            throw new IOException("the peer site refuses: " + reply.getRefusal());
        }
        return reply;
    }

    FromReplica ask(ToReplica.Builder message) throws IOException {
        send(message.build());
        return reply();
    }

    private byte[] bytes(int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(length);
            fill(room);
            return room.toArray(ValueLayout.JAVA_BYTE);
        }
    }

    private void fill(MemorySegment room) throws IOException {
        for (long at = 0; at < room.byteSize(); ) {
            int more = tls.receive(room.asSlice(at));
            if (more == 0) {
                throw new IOException("the connection to the peer site has ended");
            }
            at += more;
        }
    }

    /** Makes the line's thread return. */
    synchronized void cut() {
        try {
            if (!closed) {
                socket.shutdown();
            }
        } catch (IOException | NotYetConnectedException notConnected) {
            // Then nobody waits on it.
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            tls.close();
            LibC.close(socket.intValue());
        }
    }
}
