package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.Leases;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LateWrites;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.LunStatus;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.ReservationRequest;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.GroupClaim;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this host does about the SCSI-3 reservation of one SAN datastore. */
public final class Reservations {
    private static final Logger LOG = LoggerFactory.getLogger(Reservations.class);

    /** Each trial that passes is a login, which arrays write to their logs. */
    private static final long PASSED_TRIAL_NANOS = TimeUnit.HOURS.toNanos(1);

    private final String wwid;
    private final LeaseHolder holder;
    private final Registration registration;
    private String problem = "";
    private volatile boolean resets;
    private long triedNanos;

    Reservations(Datastore datastore, Leases leases, Supplier<Welcome> welcome) {
        wwid = datastore.getSan().getWwid();
        holder = new LeaseHolder(datastore.getDatastoreId(), leases, welcome);
        registration = new Registration(() -> Tools.pause(holder.inFlightNanos()));
    }

    /** Tries whether the array offers the reservation, and nobody has registered there. Changes nothing. */
    static LunStatus tryOut(String wwid) {
        try {
            return ScsiNexus.use(wwid, paths -> {
                Reservation lun = new Reservation(paths);
                boolean free = Nexus.any(paths, Nexus::abilities).reserves()
                        && lun.keys().keys().isEmpty();
                return LunStatus.newBuilder()
                        .setReservable(free)
                        .setKnowsAbort(free && lun.knowsAbort())
                        .build();
            });
        } catch (IOException e) {
            LOG.debug("LUN {} offers no reservations: {}", wwid, e.getMessage());
            return LunStatus.getDefaultInstance();
        }
    }

    /** One step of the {@link Registration}, while the keeper writes to this LUN too. */
    synchronized void tend() throws IOException {
        GroupClaim held = holder.claim();
        LeaseStatus.Builder status = holder.leases()
                .find(holder.datastoreId())
                .map(lease -> lease.status())
                .orElseGet(LeaseStatus::newBuilder);
        boolean beginning = status.getGeneration() > 0 && status.getAgeMillis() < 0;
        if (held == null && !beginning) {
            return;
        }
        var lease = new Registration.Lease(
                holder.slot(),
                held == null ? status.getGeneration() : held.generation(),
                held != null,
                held != null && held.watchdog(),
                peerSlots());
        String now = "";
        try {
            ScsiNexus.use(wwid, paths -> {
                registration.tend(lease, paths);
                return true;
            });
        } catch (IOException e) {
            now = String.valueOf(e.getMessage());
        }
        if (!now.isEmpty() && !now.equals(problem)) {
            LOG.warn("reservation of LUN {}: {}", wwid, now);
        }
        problem = now;
    }

    /** Finds out whether a lock-out by this host could reset the LUN. One thread at a time calls it. */
    void tryReset() throws IOException {
        if (resets && System.nanoTime() - triedNanos < PASSED_TRIAL_NANOS) {
            return;
        }
        triedNanos = System.nanoTime();
        try {
            resets = ScsiNexus.use(wwid, paths -> {
                new Reservation(paths).tryReset();
                return true;
            });
        } catch (IOException e) {
            resets = false;
            throw e;
        }
    }

    LateWrites lateWrites() {
        return resets ? LateWrites.LATE_WRITES_ENDED : LateWrites.LATE_WRITES_UNKNOWN;
    }

    /** Locks a host out, or tells which hosts could be. @throws IOException nothing is proven */
    public CommandResult.Builder answer(ReservationRequest request, CommandResult.Builder done) throws IOException {
        if (request.getLockOutHostId().isEmpty()) {
            return ScsiNexus.use(wwid, paths -> promises(new Reservation(paths), done));
        }
        int victim = peers().stream()
                .filter(peer -> peer.getHostId().equals(request.getLockOutHostId()))
                .findFirst()
                .orElseThrow(() -> new IOException("the host is no peer of this one"))
                .getLeaseSlot();
        Optional<String> whyAwaited = ScsiNexus.use(
                wwid,
                paths -> new Reservation(paths).lockOut(holder.slot(), victim, request.getGeneration(), peerSlots()));
        if (whyAwaited.isPresent()) {
            // The core adds the datastore's own bound.
            Tools.pause(1_000_000L * holder.welcome().get().getLease().getInFlightMillis());
        }
        return done.setDrained(whyAwaited.isEmpty())
                .setMessage("SCSI-3 key 0x" + Long.toHexString(Reservation.key(victim)) + " preempted"
                        + whyAwaited.map(", writes in flight awaited: "::concat).orElse(" and aborted"));
    }

    private CommandResult.Builder promises(Reservation lun, CommandResult.Builder done) throws IOException {
        lun.guarded();
        done.addPromisesBuilder().setSlot(holder.slot()).setGeneration(lun.promised(holder.slot()));
        for (Peer peer : peers()) {
            done.addPromisesBuilder().setSlot(peer.getLeaseSlot()).setGeneration(lun.promised(peer.getLeaseSlot()));
        }
        return done;
    }

    private List<Integer> peerSlots() {
        return peers().stream().map(Peer::getLeaseSlot).toList();
    }

    private List<Peer> peers() {
        return holder.welcome().get().getPeersList();
    }
}
