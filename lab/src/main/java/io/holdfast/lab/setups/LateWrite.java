package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.machines.StalledSwitch;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The case {@code late-write}. A switch keeps the guest's last write, and the server is switched off. The next guest
 * finds that place of the journal empty, and writes its first record there. Then the switch delivers the old write.
 */
record LateWrite(ReferenceCluster cluster, SetupGuests guests, DebianServer victim) {
    /** After 200 ms without an acknowledgement TCP sends nothing new, so the stall begins just before a write. */
    private static final long STALL_LEAD_MILLIS = 130;

    /** The guest begins a write in this time. */
    private static final long STALL_MILLIS = 1_000;

    /** Where a restart only waits, the write is released so long before the wait ends. */
    private static final long WITHIN_BOUND_MILLIS = 5_000;

    private static final long WRITE_LIMIT_MILLIS = 20_000;

    /** A sector and the head of Ceph's request. Its requests without data are shorter. */
    private static final int CEPH_WRITE_BYTES = 768;

    /** A line of {@code ss}: the bytes without an acknowledgement, and those of them that have not left yet. */
    private static final Pattern QEMU_SOCKET =
            Pattern.compile("(?m)^\\d+ +(\\d+) .*\"qemu-system(?:.* notsent:(\\d+))?");

    /** On Ceph, a write to the server's own OSD would pass no switch. So that OSD is made primary for nothing. */
    void prepare() {
        setPrimaryAffinity(0);
    }

    /** Undoes {@link #prepare}, when the server is back. */
    void finish() {
        setPrimaryAffinity(1);
    }

    private void setPrimaryAffinity(int weight) {
        if (cluster.setup().hasCeph()) {
            victim.type("for osd in $(ceph osd ls-tree %s); do ceph osd primary-affinity $osd %d; done"
                    .formatted(victim.name(), weight));
        }
    }

    void strike() {
        long waitMillis = cluster.client()
                .get("/datastores/" + cluster.setup().datastore())
                .path("restartWaitMillis")
                .asLong();
        List<StalledSwitch> switches = cluster.setup().storageNetworks().stream()
                .map(StalledSwitch::new)
                .toList();
        long asked = SetupGuests.now();
        Waiting.until(() -> lastWriteMillis() > asked, 5, WRITE_LIMIT_MILLIS, () -> "the guest does not write");
        Waiting.pause(
                Math.max(0, lastWriteMillis() + SetupGuests.SLEEP_MILLIS - STALL_LEAD_MILLIS - SetupGuests.now()));
        switches.forEach(victim::sendInto);
        Waiting.pause(STALL_MILLIS);
        // Ceph encrypts its frames, so only the sender can tell what the switch holds.
        boolean encrypted = cluster.setup().hasCeph();
        if (encrypted) {
            String sockets = victim.type("ss -HOtinp state established");
            LabException.require(holdsWrite(sockets), StalledSwitch.NO_WRITE + ":\n" + sockets);
        }
        long off = SetupGuests.now();
        victim.powerCut();
        cluster.await(
                () -> !guests.timeline(victim).bootsAfter(off).isEmpty()
                        || (waitMillis > 0 && SetupGuests.now() - off > waitMillis - WITHIN_BOUND_MILLIS),
                "the guest does not restart");
        if (encrypted) {
            switches.forEach(StalledSwitch::release);
        } else {
            StalledSwitch.releaseWrites(switches);
        }
    }

    /** Whether a QEMU has sent a whole write, of which nothing is acknowledged. */
    static boolean holdsWrite(String sockets) {
        return QEMU_SOCKET.matcher(sockets).results().anyMatch(socket -> {
            long unsent = socket.group(2) == null ? 0 : Long.parseLong(socket.group(2));
            return Long.parseLong(socket.group(1)) - unsent >= CEPH_WRITE_BYTES;
        });
    }

    private long lastWriteMillis() {
        return guests.timeline(victim).last().map(GuestTimeline.Write::at).orElse(0L);
    }
}
