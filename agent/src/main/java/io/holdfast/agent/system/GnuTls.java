package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Mutual TLS 1.3 on a socket that does not block, by GnuTLS (LGPL-2.1, linked at run time; libvirt brings it). No byte
 * passes the Java heap. One thread may send while another receives. Shutting the socket down ends both.
 */
public final class GnuTls implements AutoCloseable {
    private static final int SERVER = 1;
    private static final int CLIENT = 2;
    private static final int NO_SIGNAL_NO_TICKETS = 1 << 6 | 1 << 10;
    private static final int ALWAYS_SHOW_CERTIFICATE = 1 << 9;
    private static final int SHA256 = 6;
    private static final int DER = 0;
    private static final int PEM = 1;
    private static final int CERTIFICATES = 1;
    private static final int REQUIRED = 2;
    private static final int NO_WILDCARDS = 1 << 12;
    private static final int AGAIN = -28;
    private static final int INTERRUPTED = -52;
    private static final int CLOSED_WITHOUT_NOTICE = -110;
    private static final String VERSIONS = "NORMAL:-VERS-ALL:+VERS-TLS1.3";
    private static final int WAIT_MILLIS = 1000;

    private static final SymbolLookup LIBRARY = Foreign.library("libgnutls.so.30", "libgnutls30");
    private static final MethodHandle NEW_KEYS = function("certificate_allocate_credentials", JAVA_INT, ADDRESS);
    private static final MethodHandle TRUST =
            function("certificate_set_x509_trust_file", JAVA_INT, ADDRESS, ADDRESS, JAVA_INT);
    private static final MethodHandle OWN_KEY =
            function("certificate_set_x509_key_mem", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
    private static final MethodHandle FREE_KEYS = procedure("certificate_free_credentials", ADDRESS);
    private static final MethodHandle INIT = function("init", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle PRIORITY = function("priority_set_direct", JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle USE_KEYS = function("credentials_set", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS);
    private static final MethodHandle ASK_CALLER = procedure("certificate_server_set_request", ADDRESS, JAVA_INT);
    private static final MethodHandle VERIFY = procedure("session_set_verify_cert", ADDRESS, ADDRESS, JAVA_INT);
    private static final MethodHandle TRANSPORT = procedure("transport_set_int2", ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle HANDSHAKE = function("handshake", JAVA_INT, ADDRESS);
    private static final MethodHandle WANTS_TO_WRITE = function("record_get_direction", JAVA_INT, ADDRESS);
    private static final MethodHandle SEND = function("record_send", JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG);
    private static final MethodHandle RECEIVE = function("record_recv", JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG);
    private static final MethodHandle DEINIT = procedure("deinit", ADDRESS);
    private static final MethodHandle TEXT = function("strerror", ADDRESS, JAVA_INT);

    /** Linked only on a host that replicates. */
    private static final class ForSites {
        static final MethodHandle PEERS = function("certificate_get_peers", ADDRESS, ADDRESS, ADDRESS);
        static final MethodHandle HASH = function("hash_fast", JAVA_INT, JAVA_INT, ADDRESS, JAVA_LONG, ADDRESS);
    }

    /** By which a host knows the others, and shows who it is: a PEM file, and two PEM texts. */
    public record Keys(Path authority, String certificate, String key) {}

    private final int socket;
    /** Holds the peer's name, which GnuTLS does not copy. */
    private final Arena arena = Arena.ofAuto();
    /** A change of the keys concerns both directions. Nobody waits for the socket while holding this. */
    private final ReentrantLock calling = new ReentrantLock(true);

    private MemorySegment credentials = MemorySegment.NULL;
    private MemorySegment session = MemorySegment.NULL;
    private long patienceMillis = Long.MAX_VALUE;

    /** Does nothing yet. The socket stays the caller's. */
    public GnuTls(int socket) {
        this.socket = socket;
    }

    /** Throws unless the authority has certified the other end under the name {@code peer}, and within the time. */
    public void shakeHands(boolean server, Keys keys, String peer, int millis) throws IOException {
        try {
            load(keys.certificate().getBytes(StandardCharsets.UTF_8), keys.key().getBytes(StandardCharsets.UTF_8), PEM);
            check((int) TRUST.invokeExact(
                    credentials, arena.allocateFrom(keys.authority().toString()), PEM));
            begin(server ? SERVER : CLIENT);
            VERIFY.invokeExact(session, arena.allocateFrom(peer), NO_WILDCARDS);
            shake(peer, millis);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Throws unless the other end has the key of exactly the certificate {@code peer}. All three are in DER. */
    public void shakeHandsPinned(boolean server, byte[] certificate, byte[] key, byte[] peer, int millis)
            throws IOException {
        try {
            load(certificate, key, DER);
            begin(server ? SERVER : CLIENT | ALWAYS_SHOW_CERTIFICATE);
            shake("the other end", millis);
            MemorySegment chain = (MemorySegment) ForSites.PEERS.invokeExact(session, arena.allocate(JAVA_INT));
            if (chain.address() == 0 || !Arrays.equals(peer, bytes(chain.reinterpret(2 * ADDRESS.byteSize())))) {
                throw new IOException("TLS: the other end shows a wrong certificate");
            }
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private void load(byte[] certificate, byte[] key, int format) throws Throwable {
        MemorySegment made = arena.allocate(ADDRESS);
        check((int) NEW_KEYS.invokeExact(made));
        credentials = made.get(ADDRESS, 0);
        check((int) OWN_KEY.invokeExact(credentials, datum(certificate), datum(key), format));
    }

    private void begin(int role) throws Throwable {
        MemorySegment made = arena.allocate(ADDRESS);
        check((int) INIT.invokeExact(made, role | NO_SIGNAL_NO_TICKETS));
        session = made.get(ADDRESS, 0);
        check((int) PRIORITY.invokeExact(session, arena.allocateFrom(VERSIONS), MemorySegment.NULL));
        check((int) USE_KEYS.invokeExact(session, CERTIFICATES, credentials));
        if (role == SERVER) {
            ASK_CALLER.invokeExact(session, REQUIRED);
        }
    }

    private void shake(String peer, int millis) throws Throwable {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        TRANSPORT.invokeExact(session, socket, socket);
        while (check((int) HANDSHAKE.invokeExact(session)) < 0) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("TLS: " + peer + " does not answer");
            }
            LibC.await(socket, (int) WANTS_TO_WRITE.invokeExact(session) == 1, WAIT_MILLIS);
        }
    }

    private MemorySegment datum(byte[] bytes) {
        MemorySegment datum = arena.allocate(ADDRESS, 2);
        datum.set(ADDRESS, 0, arena.allocate(bytes.length + 1L).copyFrom(MemorySegment.ofArray(bytes)));
        datum.set(JAVA_INT, ADDRESS.byteSize(), bytes.length);
        return datum;
    }

    private static byte[] bytes(MemorySegment datum) {
        return datum.get(ADDRESS, 0)
                .reinterpret(datum.get(JAVA_INT, ADDRESS.byteSize()))
                .toArray(JAVA_BYTE);
    }

    /** Of memory outside the heap. The agent's JVM does not use the processor's instructions for it. */
    public static byte[] sha256(MemorySegment data) throws IOException {
        try (Arena own = Arena.ofConfined()) {
            MemorySegment digest = own.allocate(32);
            check((int) ForSites.HASH.invokeExact(SHA256, data, data.byteSize(), digest));
            return digest.toArray(JAVA_BYTE);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** From now on, a call to send or to receive fails when it has waited so long. */
    public void giveUpAfter(long millis) {
        patienceMillis = millis;
    }

    private void await(boolean write, long begunNanos) throws IOException {
        if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos) > patienceMillis) {
            throw new IOException("TLS: the other end does not answer");
        }
        LibC.await(socket, write, WAIT_MILLIS);
    }

    /** Returns when the socket has taken all of it. */
    public void send(MemorySegment data) throws IOException {
        long begun = System.nanoTime();
        for (long sent = 0; sent < data.byteSize(); ) {
            long more = check(transfer(SEND, data.asSlice(sent)));
            if (more < 0) {
                await(true, begun);
            } else {
                sent += more;
            }
        }
    }

    /** Waits for bytes, and takes as many as have come. Gives their number; 0: the other end has closed. */
    public int receive(MemorySegment room) throws IOException {
        long begun = System.nanoTime();
        int received = 0;
        while (received < room.byteSize()) {
            long more = transfer(RECEIVE, room.asSlice(received));
            if (more > 0) {
                received += (int) more;
            } else if (received > 0 || more == 0 || more == CLOSED_WITHOUT_NOTICE) {
                // After an error the next call fails, too.
                break;
            } else {
                check(more);
                await(false, begun);
            }
        }
        return received;
    }

    private long transfer(MethodHandle call, MemorySegment bytes) {
        calling.lock();
        try {
            return (long) call.invokeExact(session, bytes, bytes.byteSize());
        } catch (Throwable e) {
            throw Foreign.broken(e);
        } finally {
            calling.unlock();
        }
    }

    /** Once, when no thread sends or receives any more. */
    @Override
    public void close() {
        try {
            DEINIT.invokeExact(session);
            if (credentials.address() != 0) {
                FREE_KEYS.invokeExact(credentials);
            }
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** A negative result that passes means: call again. */
    private static long check(long result) throws IOException {
        if (result >= 0 || result == AGAIN || result == INTERRUPTED) {
            return result;
        }
        MemorySegment text;
        try {
            text = (MemorySegment) TEXT.invokeExact((int) result);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
        throw new IOException("TLS: " + Foreign.string(text));
    }

    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        return Foreign.handle(LIBRARY, "gnutls_" + name, FunctionDescriptor.of(result, arguments));
    }

    private static MethodHandle procedure(String name, MemoryLayout... arguments) {
        return Foreign.handle(LIBRARY, "gnutls_" + name, FunctionDescriptor.ofVoid(arguments));
    }
}
