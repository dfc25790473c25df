package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.rule.SlotClaim;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.GroupClaim;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one host at a time change a volume group (docs/decisions/san.md). A host writes its claim, then reads all
 * claims, and goes on only if no other one counts. Of two hosts that do so, at least one sees the other. A claim counts
 * until its host takes it back, or until the end of its LVM process is proven as that of a VM is.
 */
public final class GroupLock {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLock.class);
    private static final long LOOK_NANOS = 20_000_000;
    private static final long LONGEST_BACK_OFF_NANOS = 200_000_000;
    /** For one change of a living host, beyond the time in which a dead one's claim ends. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    /** The command begins only when a line comes, so it never runs before the keeper knows its process. */
    private static final List<String> GATE = List.of("sh", "-c", "read -r go && exec \"$@\"", "sh");

    /** This host and its lease on the group's datastore. */
    public interface Host {
        /** Its place in the lease area. */
        int slot() throws IOException;

        /** What it would claim now; null: the storage leg of its lease does not hold, or its keeper guards nothing. */
        @Nullable
        GroupClaim claim();

        /** E, as this host knows it. */
        long expiryNanos();

        /** If {@link #claim} is the same after at most this time, nobody has seen the lease expire in between. */
        long trustNanos();

        /** How long a write of an ended process may still be on its way. */
        long inFlightNanos();

        /** Whether this is a host of the cluster. */
        boolean knows(String hostId);

        /** Whether the array refuses the host of this slot for the rest of this generation of its lease. */
        boolean isLockedOut(int slot, long generation);

        /** Tells the lease keeper of a process. */
        void guard(Process process);

        /** Whether a guarded process lives, also one of a former agent. */
        boolean guardsAny();

        <T> T use(DatastoreLease.Use<T> use) throws IOException;
    }

    /** What is known of one claim that stands in the lease area. */
    private static final class Watch {
        private final Decoded<GroupClaim> claim;
        private SlotClaim slot = SlotClaim.NOTHING;
        private boolean ended;
        private long endedNanos;

        Watch(Decoded<GroupClaim> claim) {
            this.claim = claim;
        }
    }

    private final Host host;
    private final long patienceNanos;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Map<Integer, Watch> watches = new HashMap<>();
    /** A write of the claim has failed. Until then it could still land on top of a later one. */
    private long doubtUntilNanos = System.nanoTime();

    /** When the storage leg was seen to hold, just before the present claim was written. */
    private long claimedNanos;

    /** When the last change of this host ended. Its queue is waited for while it moves, however long it is. */
    private long movedNanos = System.nanoTime();

    public GroupLock(Host host) {
        this(host, PATIENCE_NANOS);
    }

    GroupLock(Host host, long patienceNanos) {
        this.host = host;
        this.patienceNanos = patienceNanos;
    }

    /** Runs one LVM command while no other host runs one. Waits for its turn. */
    void change(List<String> command) throws IOException {
        long askedNanos = System.nanoTime();
        turn.lock();
        try {
            GroupClaim own = acquire(askedNanos);
            try {
                run(command, own);
            } catch (IOException failed) {
                Tools.pause(host.inFlightNanos());
                release();
                throw failed;
            }
            release();
            movedNanos = System.nanoTime();
        } finally {
            turn.unlock();
        }
    }

    /** Watches the claims of others, so that a change need not wait for a dead host. Takes back a forgotten own one. */
    void look() throws IOException {
        if (turn.tryLock()) {
            try {
                String unused = obstacle(false);
                Watch own = watches.get(host.slot());
                if (own != null && over(own)) {
                    release();
                }
            } finally {
                turn.unlock();
            }
        }
    }

    private GroupClaim acquire(long askedNanos) throws IOException {
        while (true) {
            claimedNanos = LibC.bootNanos();
            GroupClaim own = host.claim();
            if (own == null) {
                throw new IOException("this host holds no lease on the datastore; check its paths");
            }
            String obstacle = System.nanoTime() - doubtUntilNanos < 0 ? "a write has just failed" : obstacle(false);
            if (obstacle == null) {
                write(own.encode());
                obstacle = obstacle(true);
                if (obstacle == null) {
                    return own;
                }
                release();
            }
            long stillNanos = Math.min(System.nanoTime() - askedNanos, System.nanoTime() - movedNanos);
            if (stillNanos > host.expiryNanos() + host.inFlightNanos() + patienceNanos) {
                throw new IOException("the volume group can't be changed now: " + obstacle);
            }
            Tools.pause(ThreadLocalRandom.current().nextLong(LOOK_NANOS, LONGEST_BACK_OFF_NANOS));
        }
    }

    private void run(List<String> command, GroupClaim own) throws IOException {
        List<String> gated = new ArrayList<>(GATE);
        gated.addAll(command);
        Process process = Tools.start(gated);
        try {
            try (var gate = process.getOutputStream()) {
                host.guard(process);
                // After the keeper has been told: either it sees the process, or the loss of the lease is seen here.
                requireSame(own);
                // Grants keep a generation alive while others see its slot expire, and take the claim for ended.
                if (LibC.bootNanos() - claimedNanos > host.trustNanos()) {
                    throw new IOException("the datastore has paused meanwhile; try again");
                }
                gate.write('\n');
            }
            while (process.isAlive()) {
                requireSame(own);
                Tools.pause(LOOK_NANOS);
            }
        } finally {
            // By its handle, which leaves the output readable. The claim must outlast the process.
            process.toHandle().destroyForcibly();
            var unused = process.onExit().join();
        }
        Tools.result(process);
    }

    private void requireSame(GroupClaim own) throws IOException {
        if (!own.equals(host.claim())) {
            throw new IOException("this host's lease was lost or changed meanwhile; try again");
        }
    }

    private void release() {
        try {
            write(new byte[LeaseAreaLayout.CLAIM_BYTES]);
        } catch (IOException e) {
            LOG.warn("the claim on the volume group is taken back later: {}", e.getMessage());
        }
    }

    private void write(byte[] sector) throws IOException {
        int slot = host.slot();
        watches.remove(slot);
        try {
            host.use(area -> {
                area.write(LeaseAreaLayout.claimOffset(slot), sector, LeaseArea.Durability.FLUSHED);
                return true;
            });
        } catch (IOException e) {
            doubtUntilNanos = System.nanoTime() + host.inFlightNanos();
            throw e;
        }
    }

    /**
     * A claim that counts, in words; null: there is none.
     *
     * @param claimed this host's sector holds the claim that it has just written
     */
    private @Nullable String obstacle(boolean claimed) throws IOException {
        int size = LeaseAreaLayout.CLAIM_BYTES;
        byte[] all = host.use(area -> area.read(LeaseAreaLayout.claimOffset(0), LeaseAreaLayout.SLOTS * size));
        int own = host.slot();
        String obstacle = null;
        for (int slot = 0; slot < LeaseAreaLayout.SLOTS; slot++) {
            Decoded<GroupClaim> claim = GroupClaim.decode(Arrays.copyOfRange(all, slot * size, (slot + 1) * size));
            if (claim instanceof Decoded.Empty || (claimed && slot == own)) {
                watches.remove(slot);
                continue;
            }
            Watch watch = watches.get(slot);
            if (watch == null || !watch.claim.equals(claim)) {
                watch = new Watch(claim);
                watches.put(slot, watch);
            }
            // A proof is sought each time: a host may renew again in the same generation, and claim the same anew.
            boolean ended = slot == own ? watch.ended || !host.guardsAny() : proven(slot, watch);
            if (ended && !watch.ended) {
                watch.endedNanos = System.nanoTime();
            }
            watch.ended = ended;
            if (!over(watch)) {
                obstacle = claim instanceof Decoded.Present<GroupClaim>(GroupClaim other)
                        ? "host " + other.hostId() + " has begun a change. If it has failed, start it or remove it"
                        : "the claim in lease slot " + slot + " is unreadable; start the agent of that slot's host";
            }
        }
        return obstacle;
    }

    private boolean over(Watch watch) {
        return watch.ended && System.nanoTime() - watch.endedNanos >= host.inFlightNanos();
    }

    /** Whether another host's process can't write any more: a later generation, expiry or a lock-out (safety, 3). */
    private boolean proven(int slot, Watch watch) throws IOException {
        long before = System.nanoTime();
        byte[] sector = host.use(area -> area.read(LeaseAreaLayout.slotOffset(slot), LeaseAreaLayout.SECTOR_BYTES));
        if (!(watch.claim instanceof Decoded.Present<GroupClaim>(GroupClaim claim))
                || !(HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot lease))) {
            return false;
        }
        watch.slot = watch.slot.see(lease.generation(), lease.sequence(), System.nanoTime());
        long expiry = Math.max(host.expiryNanos(), claim.expiryMillis() * 1_000_000L);
        boolean expired = before - watch.slot.sinceNanos() >= expiry;
        // A person who has removed a host has answered for it, as when its slot is given out again.
        return lease.generation() > claim.generation()
                || (expired && (claim.watchdog() || !host.knows(claim.hostId())))
                || (expired && host.isLockedOut(slot, claim.generation()));
    }
}
