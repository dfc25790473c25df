package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.OwnLease;
import io.holdfast.agent.rule.LeaseRule;
import io.holdfast.agent.rule.LeaseRule.Phase;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.rule.SlotClaim;
import io.holdfast.agent.rule.StorageSpeed;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.RenewalStatus;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this host's lease on one datastore (safety argument, section 4). {@link #step} is called by a thread of its
 * own and is the only place that touches the storage; what the rule says can be asked by any thread and never waits for
 * storage.
 */
public final class LeaseRenewal implements OwnLease {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseRenewal.class);
    /**
     * A restarted keeper may not know of the last renewals before its death; its first must differ from all of them.
     */
    private static final long SEQUENCE_GAP = 1024;

    /** After so many renewals, no observer reports a slot with the former key any more. */
    private static final int SETTLED_RENEWALS = 10;

    private static final Duration WAIT_FOR_REAPING = Duration.ofMillis(20);

    /** What the slot says besides the lease itself. */
    public record Contents(PlaneView management, PlaneView business, List<SlotRun> runs) {}

    /** The rest of the keeper, as a lease sees it. All methods return at once. */
    public interface Surroundings {
        /** A VM process with a disk on this datastore lives, or may live, and is not parked. */
        boolean vmsAlive(String datastoreId);

        Contents contents();

        /** The leading manager has taken this machine for the host. */
        boolean admitted();

        /** When the report behind the latest grant that the agent has taken for this generation was sent. */
        default OptionalLong granted(String datastoreId, long generation) {
            return OptionalLong.empty();
        }

        /** The status of the lease has changed. */
        void changed();
    }

    private final Identity identity;
    private final LeaseTimes times;
    private final LeaseArea area;
    private final LeaseMemory memory;
    private final Surroundings surroundings;
    private final LongSupplier bootNanos;

    private LeaseRule rule;
    private SlotClaim claim = SlotClaim.NOTHING;
    /** The latest look at another machine's slot at which no manager had admitted this one. */
    private long unadmittedNanos = LeaseRule.NEVER;

    private long sequence;
    private long acknowledgedSequence;
    /** So many looks in a row have found an older value in the slot. */
    private int putBack;

    /** The last renewal of the keeper before this one; 0 after the first of its own. */
    private long formerSequence;
    /** The generation in which the slot was last found older than this host had left it. */
    private volatile long fellBackIn = -1;

    private long sealedWith;
    private long sealedRenewals;
    private volatile long slotKeyInUse = -1;
    private volatile Welcome keys = Welcome.getDefaultInstance();
    private volatile long forgedUntilNanos = Long.MIN_VALUE;
    private volatile long mailboxAcknowledged;

    private volatile String error = "no renewal yet";
    private volatile boolean full;
    private volatile int lastWriteMillis;
    private volatile StorageSpeed speed;

    public LeaseRenewal(
            Identity identity,
            LeaseTimes times,
            LeaseArea area,
            LeaseMemory memory,
            Surroundings surroundings,
            LongSupplier bootNanos)
            throws IOException {
        this.identity = identity;
        this.times = times;
        this.area = area;
        this.memory = memory;
        this.surroundings = surroundings;
        this.bootNanos = bootNanos;
        speed = StorageSpeed.unknown(times);
        long now = bootNanos.getAsLong();
        rule = memory.renewed()
                .map(r -> LeaseRule.restored(times, r.generation(), r.lastStartNanos(), granted(r.generation()), now))
                .orElse(LeaseRule.none(times));
        sequence = memory.renewed().map(r -> r.sequence() + SEQUENCE_GAP).orElse(0L);
        formerSequence = memory.renewed().map(LeaseMemory.Renewed::sequence).orElse(0L);
        mailboxAcknowledged = memory.obeyed().commandId();
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public LeaseTimes times() {
        return times;
    }

    /** The rule as of now. */
    public synchronized LeaseRule rule() {
        // The clock first: a pause of this process must not make a lease look lost that was granted meanwhile.
        long now = bootNanos.getAsLong();
        rule = withGrant().tick(now);
        return rule;
    }

    private synchronized LeaseRule withGrant() {
        return rule.handedOver(rule.generation(), granted(rule.generation()));
    }

    private long granted(long generation) {
        return surroundings.granted(identity.datastoreId(), generation).orElse(LeaseRule.NEVER);
    }

    public synchronized long sequence() {
        return sequence;
    }

    /** Empty while renewals succeed. */
    public String error() {
        return error;
    }

    /** Renewals have been slow persistently. */
    public boolean slow() {
        return speed.slow();
    }

    /** One of the legs holds. */
    public boolean held() {
        return rule().phase() == Phase.HELD;
    }

    @Override
    public boolean storageHeld() {
        long now = bootNanos.getAsLong();
        return rule().storageHeld(now);
    }

    /** For the agent. */
    RenewalStatus status() {
        LeaseRule now = rule();
        long at = bootNanos.getAsLong();
        long age = now.ageNanos(at);
        long sincePause = now.sincePauseNanos(at);
        return RenewalStatus.newBuilder()
                .setLossNanos(now.lastStartNanos() + times.lossNanos())
                .setGrantedUntilNanos(
                        now.grantedNanos() == LeaseRule.NEVER ? 0 : now.grantedNanos() + times.lossNanos())
                .setLegNanos(times.lossNanos())
                .setStatus(LeaseStatus.newBuilder()
                        .setDatastoreId(identity.datastoreId())
                        .setGeneration(now.generation())
                        .setSequence(sequence())
                        .setAgeMillis(age < 0 ? -1 : age / 1_000_000)
                        .setHeld(now.phase() == Phase.HELD)
                        .setTwoLegs(true)
                        .setSincePauseMillis(sincePause < 0 ? 0 : Math.max(1, sincePause / 1_000_000))
                        .setError(error)
                        .setFull(full)
                        .setFellBack(fellBackIn == now.generation())
                        .setLastWriteMillis(lastWriteMillis)
                        .setSlow(slow())
                        .setSlotKey(slotKeyInUse)
                        .setForgedRecord(bootNanos.getAsLong() < forgedUntilNanos))
                .build();
    }

    /** Takes the host's slot key and the managers' public key. */
    void useKeys(Welcome welcome) {
        keys = welcome;
    }

    /** Whether a manager has signed the start in this record. Managers that give no slot key sign no start. */
    boolean believes(OwnershipRecord record) {
        boolean signed = keys.getSlotKey().getNumber() == 0
                || record.signedBy(keys.getMailboxKey().toByteArray());
        if (!signed) {
            forged();
        }
        return signed;
    }

    private void forged() {
        forgedUntilNanos = bootNanos.getAsLong() + Duration.ofHours(1).toNanos();
    }

    /** The next renewal tells that this mailbox command has been carried out. */
    public void acknowledgeMailbox(long commandId) {
        mailboxAcknowledged = commandId;
    }

    /**
     * One renewal, or the beginning of a generation, or nothing while VMs of a lost one are being reaped. Gives the
     * time to wait.
     */
    public Duration step() {
        long begun = bootNanos.getAsLong();
        LeaseRule now = rule();
        try {
            return switch (now.phase()) {
                case NONE, LOST -> beginOrWait(now);
                case BEGINNING -> renew(now, begun);
                case HELD -> stillOwn() ? renew(now, begun) : Duration.ZERO;
            };
        } catch (IOException e) {
            speed = speed.failed();
            full = e instanceof StorageFullException;
            report(e.getMessage() == null ? e.toString() : e.getMessage());
            return Duration.ofNanos(Math.min(times.renewNanos() / 4, 250_000_000));
        }
    }

    private Duration beginOrWait(LeaseRule over) throws IOException {
        // Before the look at the runs: either the agent sees the loss and starts nothing, or its new run is seen here.
        surroundings.changed();
        if (surroundings.vmsAlive(identity.datastoreId())) {
            error = "generation " + over.generation() + " is over; waiting for the VMs there to be reaped";
            return WAIT_FOR_REAPING;
        }
        checkHeader();
        HostSlot slot = ownSlot();
        if (slot != null && !isOwn(slot)) {
            awaitEndOfFormerOwner(slot, over);
        } else if (slot != null && slot.generation() != over.generation()) {
            long wait = mayTake(slot);
            if (wait > 0) {
                return Duration.ofNanos(Math.min(wait, times.renewNanos() / 4));
            }
        }
        long written = slot == null ? 0 : slot.generation();
        long highest = Math.max(Math.max(written, memory.generation()), over.generation());
        memory.generationBegins(highest + 1);
        putBack = 0;
        synchronized (this) {
            rule = rule.begin(highest + 1, surroundings.vmsAlive(identity.datastoreId()));
        }
        LOG.info("{}: generation {} begins", identity.datastoreId(), highest + 1);
        return Duration.ZERO;
    }

    private void checkHeader() throws IOException {
        byte[] sector = area.read(LeaseAreaLayout.HEADER_OFFSET, LeaseAreaLayout.SECTOR_BYTES);
        switch (LeaseHeader.decode(sector)) {
            case Decoded.Empty<LeaseHeader> empty ->
                throw new IOException("the lease area isn't laid out yet; add the datastore in the manager");
            case Decoded.Unreadable<LeaseHeader>(String why) ->
                throw new IOException(
                        "the lease area's header is unreadable (" + why + "); check that the LUN or path is right");
            case Decoded.Present<LeaseHeader>(LeaseHeader header) -> {
                if (!header.clusterId().equals(identity.clusterId())
                        || !header.datastoreId().equals(identity.datastoreId())) {
                    throw new IOException("the lease area belongs to datastore " + header.datastoreId() + " of cluster "
                            + header.clusterId() + "; check that the LUN or path is right");
                }
            }
        }
    }

    /**
     * Written by somebody else, or by a boot of this host before: how long it must stand still before it is taken; 0:
     * no longer.
     */
    private long mayTake(HostSlot slot) {
        long now = bootNanos.getAsLong();
        claim = claim.see(slot.generation(), slot.sequence(), now);
        boolean sameMachine = slot.machine() == identity.machine() || slot.machine() == 0;
        long wait = claim.waitNanos(sameMachine, times, now);
        if (!sameMachine) {
            wait = Math.max(wait, admissionWait(now));
        }
        if (wait == 0) {
            claim = SlotClaim.NOTHING;
        } else if (claim.renewed()) {
            report("another machine renews the lease of " + identity.hostId() + " (slot " + identity.slot()
                    + "): two machines claim to be this host; switch the wrong one off");
        } else if (!sameMachine) {
            report("another machine was " + identity.hostId()
                    + " before; its lease is taken over when it has expired and a manager has admitted this machine");
        }
        return wait;
    }

    /**
     * Another machine's slot is taken only E after a manager has admitted this one. Until the admission, grants may
     * have carried the other's lease. And without a watchdog, a standstill alone proves nothing.
     */
    private long admissionWait(long nowNanos) {
        if (!surroundings.admitted()) {
            unadmittedNanos = nowNanos;
        }
        return unadmittedNanos == LeaseRule.NEVER ? 0 : Math.max(0, unadmittedNanos + times.expiryNanos() - nowNanos);
    }

    /** Null: unwritten. An unreadable slot counts as such: the highest generation is on this host's own disk too. */
    private @Nullable HostSlot ownSlot() throws IOException {
        byte[] sector = area.read(LeaseAreaLayout.slotOffset(identity.slot()), LeaseAreaLayout.SECTOR_BYTES);
        return HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot slot) ? slot : null;
    }

    private boolean isOwn(HostSlot slot) {
        return slot.hostId().equals(identity.hostId());
    }

    /**
     * The slot of a removed host is taken when its lease has expired. The removed host never takes the slot back: it
     * has held a generation in this boot, or no manager admits it.
     */
    private void awaitEndOfFormerOwner(HostSlot slot, LeaseRule over) throws IOException {
        long now = bootNanos.getAsLong();
        claim = claim.see(slot.generation(), slot.sequence(), now);
        if (admissionWait(now) > 0 || claim.waitNanos(false, times, now) > 0 || over.generation() != 0) {
            throw new IOException("slot " + identity.slot() + " belongs to host " + slot.hostId()
                    + "; if that host has been removed, switch it off, and its slot is taken over");
        }
        claim = SlotClaim.NOTHING;
    }

    /** The owner's look at the slot. It comes just before the renewal, which would overwrite what there is to see. */
    private boolean stillOwn() throws IOException {
        // Under grants the slot may have stood still for so long that another machine has taken it.
        boolean lapsed = !storageHeld();
        // The look must never cost the lease: on slow storage the renewals need all of F.
        if (!lapsed && lastWriteMillis * 1_000_000L > times.lossNanos() / 10 && putBack == 0) {
            return true;
        }
        HostSlot slot;
        try {
            slot = ownSlot();
        } catch (IOException e) {
            if (lapsed) {
                throw e;
            }
            LOG.debug("{}: the own slot can't be read: {}", identity.datastoreId(), e.getMessage());
            slot = null;
        }
        long written = slot == null || !isOwn(slot) ? 0 : slot.generation();
        // Only a slot that has stood still can have been given to another host.
        boolean givenAway = lapsed && slot != null && !isOwn(slot);
        synchronized (this) {
            rule = rule.slotRead(givenAway ? Long.MAX_VALUE : written);
        }
        LeaseRule after = rule();
        boolean older = slot != null
                && isOwn(slot)
                && (written < after.generation()
                        || (written == after.generation() && slot.sequence() < acknowledgedSequence));
        putBack = older ? putBack + 1 : 0;
        if (older || (slot != null && slot.sequence() < formerSequence)) {
            fellBackIn = after.generation();
        }
        if (written > after.generation()) {
            report("another machine has taken the lease of " + identity.hostId()
                    + ": two machines claim to be this host; switch the wrong one off");
        }
        return after.phase() == Phase.HELD;
    }

    private Duration renew(LeaseRule current, long begunNanos) throws IOException {
        Contents contents = surroundings.contents();
        long number;
        synchronized (this) {
            number = ++sequence;
        }
        HostSlot slot = new HostSlot(
                        identity.hostId(),
                        current.generation(),
                        number,
                        contents.management(),
                        contents.business(),
                        mailboxAcknowledged,
                        true,
                        contents.runs())
                .sealed(identity.machine(), identity.datastoreId(), keys.getSlotKey());
        byte[] sector = slot.encode();
        long start = bootNanos.getAsLong();
        area.write(LeaseAreaLayout.slotOffset(identity.slot()), sector, LeaseArea.Durability.ACKNOWLEDGED);
        long end = bootNanos.getAsLong();
        full = false;
        lastWriteMillis = (int) ((end - start) / 1_000_000);
        speed = speed.took(end - start);
        acknowledgedSequence = number;
        formerSequence = 0;
        noteSeal(slot.seal().getKeyNumber());
        // Once is a write of this host that landed late. More often, somebody shows the observers a slot that stands
        // still, so the renewal must not count.
        if (putBack > 1) {
            forged();
            throw new IOException("somebody puts an older value back into this host's slot; check who can write there");
        }
        LeaseRule after;
        synchronized (this) {
            rule = withGrant().renewAcknowledged(current.generation(), start, end);
            after = rule;
        }
        if (after.phase() == Phase.HELD) {
            recovered();
            memory.renewed(new LeaseMemory.Renewed(after.generation(), number, after.lastStartNanos()));
        }
        return Duration.ofNanos(Math.max(0, begunNanos + times.renewNanos() - bootNanos.getAsLong()));
    }

    private void noteSeal(long keyNumber) {
        sealedRenewals = keyNumber == sealedWith ? sealedRenewals + 1 : 1;
        sealedWith = keyNumber;
        slotKeyInUse = sealedRenewals < SETTLED_RENEWALS ? -1 : keyNumber;
    }

    private void recovered() {
        if (!error.isEmpty()) {
            LOG.info("{}: lease is being renewed", identity.datastoreId());
            error = "";
        }
        surroundings.changed();
    }

    private void report(String why) {
        if (!why.equals(error)) {
            LOG.warn("{}: lease can't be renewed: {}", identity.datastoreId(), why);
            error = why;
        }
    }
}
