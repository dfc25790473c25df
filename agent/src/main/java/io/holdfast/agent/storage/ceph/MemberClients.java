package io.holdfast.agent.storage.ceph;

import io.holdfast.agent.system.Foreign;
import io.holdfast.protocol.agent.EndedMember;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Which client of a shared image belongs to which VM. Ceph lists clients only by their addresses, so each start notes
 * its own in an attribute of the image's header. The notes go with the image.
 */
record MemberClients(Rados rados, RbdImage image) {
    /** Before the VM's id. The value is address:port/nonce; another form of it gets another version here. */
    private static final String ATTRIBUTE = "holdfast.client.v1.";

    /** The same with the run's number and a blank before the value. */
    private static final String WITH_RUN = "holdfast.run.v1.";

    /** Returns when no write of these runs can land any more. It may come late, so it spares a later run. */
    static void evictEnded(Rados rados, EndedMember ended) throws IOException {
        for (String name : ended.getImagesList()) {
            try (RbdImage image = new RbdImage(rados, name)) {
                if (new MemberClients(rados, image).noted().get(WITH_RUN + ended.getVmId()) instanceof String note) {
                    String[] runAndClient = note.split(" ", 2);
                    if (Long.parseLong(runAndClient[0]) <= ended.getRun()) {
                        Blocklist.evict(rados, runAndClient[1]);
                    }
                }
            }
        }
        MapBarrier.pass(rados);
    }

    /** See {@link RbdImage#evictClients}. A nonce is random, so no partner has inherited the address. */
    void evictFormer(String vmId) throws IOException {
        if (noted().get(ATTRIBUTE + vmId) instanceof String client) {
            Blocklist.evict(rados, client);
        }
    }

    /** A living QEMU is among the clients. So if only one of this host has no note, it is that QEMU. */
    void note(String vmId, long run, BooleanSupplier lives) throws IOException {
        String own = rados.address();
        Collection<String> known = noted().values();
        List<String> fresh = image.watchers().stream()
                .filter(client -> Rados.addressOf(client).equals(own) && !known.contains(client))
                .toList();
        if (fresh.size() != 1 || !lives.getAsBoolean()) {
            throw new IOException("its QEMU can't be told among the new clients of this host, " + fresh);
        }
        write(ATTRIBUTE + vmId, fresh.getFirst());
        write(WITH_RUN + vmId, run + " " + fresh.getFirst());
    }

    private void write(String attribute, String value) throws IOException {
        rados.check("note a client", LibCeph.call("rados_setxattr", rados.io(), image.header(), attribute, value, (long)
                value.length()));
    }

    private Map<String, String> noted() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment made = arena.allocate(ValueLayout.ADDRESS);
            rados.check("read the noted clients", LibCeph.call("rados_getxattrs", rados.io(), image.header(), made));
            MemorySegment list = made.get(ValueLayout.ADDRESS, 0);
            try {
                return noted(list, arena);
            } finally {
                LibCeph.call("rados_getxattrs_end", list);
            }
        }
    }

    private Map<String, String> noted(MemorySegment list, Arena arena) throws IOException {
        MemorySegment name = arena.allocate(ValueLayout.ADDRESS);
        MemorySegment value = arena.allocate(ValueLayout.ADDRESS);
        MemorySegment length = arena.allocate(ValueLayout.JAVA_LONG);
        Map<String, String> clients = new HashMap<>();
        while (true) {
            rados.check("read a noted client", LibCeph.call("rados_getxattrs_next", list, name, value, length));
            if (name.get(ValueLayout.ADDRESS, 0).address() == 0) {
                return clients;
            }
            byte[] client = value.get(ValueLayout.ADDRESS, 0)
                    .reinterpret(length.get(ValueLayout.JAVA_LONG, 0))
                    .toArray(ValueLayout.JAVA_BYTE);
            clients.put(
                    Foreign.string(name.get(ValueLayout.ADDRESS, 0)), new String(client, StandardCharsets.US_ASCII));
        }
    }
}
