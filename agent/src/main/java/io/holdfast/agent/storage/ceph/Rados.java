package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonReader;
import io.holdfast.agent.system.Foreign;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.agent.CephPool;
import java.io.IOException;
import java.io.StringReader;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A connection to one pool, for one thread at a time. It reads no ceph.conf and no keyring of the host. */
public final class Rados implements AutoCloseable {
    /** How a key of that type begins. */
    private static final String AES256K = "Ag";

    private static final String NEWER_KEY =
            ". The key has the type aes256k, which needs Ceph's library 19.2.6 or 20.2.4. With an older one, as"
                    + " in Debian 12 and 13, type on a Ceph node \"ceph mon set auth_allowed_ciphers aes,aes256k\", and make"
                    + " a new user with --key-type=aes. That leaves CVE-2025-30156 open: see \"holdfast help ceph\"";

    private static final int NO_RIGHT = -1;
    private static final int WRONG_KEY = -13;
    static final int NOT_FOUND = -2;
    static final int TIMED_OUT = -110;
    private static final Map<Integer, String> ERRORS = Map.of(
            NO_RIGHT,
            "the user lacks the right",
            NOT_FOUND,
            "it does not exist",
            WRONG_KEY,
            "the key is wrong, or the user lacks the right",
            -16,
            "it is in use",
            -17,
            "it exists already",
            -28,
            "Ceph is full",
            -108,
            "this host is on Ceph's blocklist",
            TIMED_OUT,
            "Ceph does not answer",
            -122,
            "the pool's quota is used up");
    /** For one answer to a command of the manager. Longer than Ceph's default pause when an OSD dies. */
    private static final int PATIENT_SECONDS = 60;

    private static final int MONITOR_SECONDS = 5;

    private final String pool;
    private MemorySegment cluster = MemorySegment.NULL;
    private MemorySegment io = MemorySegment.NULL;
    private int loginResult;

    private Rados(String pool) {
        this.pool = pool;
    }

    /** Connects for work that can wait for an OSD. */
    public static Rados connect(CephPool pool) throws IOException {
        return connect(pool, PATIENT_SECONDS);
    }

    /**
     * @param seconds limit for each answer, 1 or more
     * @throws IOException no monitor answers, the login or the pool is wrong, or the monitors are of another cluster
     */
    public static Rados connect(CephPool pool, int seconds) throws IOException {
        Rados rados = new Rados(pool.getPool());
        try {
            rados.open(pool, seconds);
            return rados;
        } catch (IOException | IllegalStateException e) {
            rados.close();
            throw new IOException(e.getMessage() + (pool.getKey().startsWith(AES256K) ? NEWER_KEY : ""), e);
        }
    }

    /** A monitor has answered that it does not know this user with this key. */
    static boolean refuses(CephPool pool) {
        Rados rados = new Rados(pool.getPool());
        try (rados) {
            rados.open(pool, 2);
            return false;
        } catch (IOException | IllegalStateException failed) {
            return rados.loginResult == NO_RIGHT || rados.loginResult == WRONG_KEY;
        }
    }

    private void open(CephPool asked, int seconds) throws IOException {
        String monitorSeconds = String.valueOf(Math.min(seconds, MONITOR_SECONDS));
        String monitors = String.join(",", asked.getMonitorsList());
        Map<String, String> settings = Map.ofEntries(
                Map.entry("mon_host", monitors),
                Map.entry("key", asked.getKey()),
                Map.entry("keyring", "/dev/null"),
                Map.entry("client_mount_timeout", monitorSeconds),
                Map.entry("rados_mon_op_timeout", monitorSeconds),
                Map.entry("rados_osd_op_timeout", String.valueOf(seconds)),
                // A client learns of a dead OSD from its monitor, which may have died with that OSD.
                Map.entry("mon_client_ping_interval", "1"),
                Map.entry("mon_client_ping_timeout", "3"),
                Map.entry("ms_async_op_threads", "1"),
                // Only in this format can a parent be removed before its clones.
                Map.entry("rbd_default_clone_format", "2"),
                Map.entry("rbd_move_parent_to_trash_on_remove", "true"));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment made = arena.allocate(ValueLayout.ADDRESS);
            check("begin", LibCeph.call("rados_create", made, asked.getUser()));
            cluster = made.get(ValueLayout.ADDRESS, 0);
            for (var setting : settings.entrySet()) {
                check(
                        "set " + setting.getKey(),
                        LibCeph.call("rados_conf_set", cluster, setting.getKey(), setting.getValue()));
            }
            loginResult = LibCeph.call("rados_connect", cluster);
            check("log in at " + monitors, loginResult);
            if (!asked.getFsid().isEmpty() && !asked.getFsid().equals(fsid())) {
                throw new IOException(monitors + " is Ceph cluster " + fsid() + ", not " + asked.getFsid());
            }
            check("open the pool", LibCeph.call("rados_ioctx_create", cluster, pool, made));
            io = made.get(ValueLayout.ADDRESS, 0);
        }
    }

    String pool() {
        return pool;
    }

    MemorySegment io() {
        return io;
    }

    String fsid() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(64);
            check("read the fsid", LibCeph.call("rados_cluster_fsid", cluster, text, text.byteSize()));
            return text.getString(0);
        }
    }

    /** This host's IP address as the monitor saw it; one of IPv6 stands in brackets. */
    String address() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pointer = arena.allocate(ValueLayout.ADDRESS);
            check("read the own address", LibCeph.call("rados_getaddrs", cluster, pointer));
            String client = taken(pointer, Foreign.string(pointer.get(ValueLayout.ADDRESS, 0)));
            return addressOf(client);
        }
    }

    /** The IP address in Ceph's address:port/nonce. */
    static String addressOf(String endpoint) {
        return endpoint.replaceFirst(":[^:]*$", "").replaceFirst("^(v1|v2|any):", "");
    }

    /** Lets writes and deletions pass while the pool is full, so that a full pool costs no lease and can be emptied. */
    public void writeEvenIfFull() {
        LibCeph.call("rados_set_pool_full_try", io);
    }

    /** Bytes that were never written read as zeros. */
    public byte[] read(String object, long offset, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(length);
            int result = LibCeph.call("rados_read", io, object, buffer, buffer.byteSize(), offset);
            if (result != NOT_FOUND) {
                check("read " + object, result);
            }
            return buffer.toArray(ValueLayout.JAVA_BYTE);
        }
    }

    /** Returns when every replica has the bytes on its disk. */
    public void write(String object, long offset, byte[] data) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocateFrom(ValueLayout.JAVA_BYTE, data);
            check("write " + object, LibCeph.call("rados_write", io, object, buffer, buffer.byteSize(), offset));
        }
    }

    public void remove(String object) throws IOException {
        check("remove " + object, LibCeph.call("rados_remove", io, object));
    }

    /** From now on this connection's requests bear an OSD map with every change that the monitors have made. */
    void awaitLatestMap() throws IOException {
        check("fetch the OSD map", LibCeph.call("rados_wait_for_latest_osdmap", cluster));
    }

    JsonElement ask(String prefix) throws IOException {
        return ask(prefix, Map.of());
    }

    /** A command to the monitors, by the names of Ceph's MonCommands.h. Gives the first JSON value of the answer. */
    JsonElement ask(String prefix, Map<String, ?> arguments) throws IOException {
        JsonObject command = new JsonObject();
        command.addProperty("prefix", prefix);
        command.addProperty("format", "json");
        arguments.forEach((name, value) -> command.add(name, json(value)));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment commands = arena.allocateFrom(ValueLayout.ADDRESS, arena.allocateFrom(command.toString()));
            MemorySegment answer = arena.allocate(ValueLayout.ADDRESS);
            MemorySegment length = arena.allocate(ValueLayout.JAVA_LONG);
            int result = LibCeph.call(
                    "rados_mon_command",
                    cluster,
                    commands,
                    1L,
                    "",
                    0L,
                    answer,
                    length,
                    MemorySegment.NULL,
                    MemorySegment.NULL);
            String text = new String(bytes(answer, length), StandardCharsets.UTF_8);
            check("run '" + prefix + "'", result);
            return text.isBlank() ? new JsonObject() : JsonParser.parseReader(new JsonReader(new StringReader(text)));
        }
    }

    private static JsonElement json(Object value) {
        if (value instanceof List<?> values) {
            JsonArray array = new JsonArray();
            values.forEach(each -> array.add(String.valueOf(each)));
            return array;
        }
        return value instanceof Number number ? new JsonPrimitive(number) : new JsonPrimitive(value.toString());
    }

    /** Copies and frees a buffer that librados has made. */
    static byte[] bytes(MemorySegment pointer, MemorySegment length) {
        return taken(
                pointer,
                pointer.get(ValueLayout.ADDRESS, 0)
                        .reinterpret(length.get(ValueLayout.JAVA_LONG, 0))
                        .toArray(ValueLayout.JAVA_BYTE));
    }

    private static <T> T taken(MemorySegment pointer, T copy) {
        LibCeph.call("rados_buffer_free", pointer.get(ValueLayout.ADDRESS, 0));
        return copy;
    }

    /** Throws for a negative errno. */
    void check(String what, int result) throws IOException {
        if (result < 0) {
            String why =
                    "Ceph pool " + pool + ": can't " + what + ": " + ERRORS.getOrDefault(result, "errno " + -result);
            throw -result == LibC.ENOSPC || -result == LibC.EDQUOT
                    ? new StorageFullException(why)
                    : new IOException(why);
        }
    }

    @Override
    public void close() {
        if (io.address() != 0) {
            LibCeph.call("rados_ioctx_destroy", io);
            io = MemorySegment.NULL;
        }
        if (cluster.address() != 0) {
            LibCeph.call("rados_shutdown", cluster);
            cluster = MemorySegment.NULL;
        }
    }
}
