package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.patience.BmcSign;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The last look before a word about a whole host counts as a proof (safety argument, section 3). A BMC errs, or belongs
 * to another machine, and a person errs too. So neither starts a VM elsewhere while the host renews its lease, or a
 * peer gets an answer from it.
 */
public final class SignsOfLife {
    /** Twice a probe's own limit. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private SignsOfLife() {}

    /**
     * One sign that a host lives: who saw it, and, where it is its lease, on which datastore and how many milliseconds
     * ago it was renewed at the latest.
     */
    public record Sign(HostId observer, @Nullable DatastoreId datastore, long agoMillis) {}

    /** How long a lease must have stood still, in milliseconds: a living host would have renewed it twice. */
    public static int stillMillis(LeaseProfile lease) {
        return 2 * lease.renewMillis();
    }

    /** What speaks against the host's death right now; null: nothing. */
    public static @Nullable Sign sign(StepDraft turn, HostId host, LeaseView leases, int stillMillis) {
        for (LeaseView.Seen seen : leases.newest()) {
            LeaseView.Seen longest = leases.longestUnchanged(
                    seen.observation().datastore(), seen.observation().generation());
            if (longest != null && longest.observation().unchangedMillis() < stillMillis) {
                return new Sign(
                        longest.observer(),
                        longest.observation().datastore(),
                        turn.now.millisSince(longest.changedNanos()));
            }
        }
        Suspicion suspicion = turn.health(host).suspicion();
        HostId peer = suspicion == null || suspicion.peers().silent(turn.nanos(), PATIENCE_NANOS)
                ? null
                : suspicion.peers().answered();
        return peer == null ? null : new Sign(peer, null, 0);
    }

    /**
     * A datastore on which the run may write while nobody can see whether the host renews its lease there, though some
     * other host could; null: none. What is not seen does not stand still.
     */
    public static @Nullable DatastoreId unseen(StepDraft turn, Placement placement, LeaseView leases) {
        for (LeaseGeneration lease : placement.generations()) {
            if (leases.generation(lease.datastore()) == 0 && sharedWithAnother(turn, placement.host(), lease)) {
                return lease.datastore();
            }
        }
        return null;
    }

    private static boolean sharedWithAnother(StepDraft turn, HostId host, LeaseGeneration lease) {
        for (Host other : turn.hosts().values()) {
            if (!other.id().equals(host) && other.datastores().contains(lease.datastore())) {
                return true;
            }
        }
        return false;
    }

    /**
     * The host's power is off: its BMC said so twice in a row, both reads were asked after the latest sign of life, and
     * nothing speaks against it now. A host that is alone in its cluster has nobody who could.
     */
    public static boolean powerOff(StepDraft turn, HostId host, LeaseView leases) {
        HostHealth health = turn.health(host);
        Suspicion suspicion = health.suspicion();
        if (suspicion == null
                || !suspicion.power().seenOff()
                || distrusted(turn, host)
                || turn.hosts().size() < 2) {
            return false;
        }
        PowerLadder power = suspicion.power();
        long alive = Math.max(suspicion.aliveNanos(), health.heardNanos());
        return power.firstOffAskedNanos() >= suspicion.sinceNanos()
                && alive <= power.firstOffAskedNanos()
                && suspicion.peers().heard(turn.nanos(), PATIENCE_NANOS)
                && sign(turn, host, leases, stillMillis(LeaseInForce.of(turn, host))) == null
                && stillAfter(power.firstOffAskedNanos(), leases, LeaseInForce.of(turn, host))
                && (!power.readBack() || rightMachine(turn, host, power));
    }

    /**
     * A standstill from before the BMC was asked may be over by now, as after a restart of the lease keeper. It counts
     * when a later read has seen it too. The read behind a report is up to one renewal old, unless the report tells its
     * instant.
     */
    private static boolean stillAfter(long askedNanos, LeaseView leases, LeaseProfile lease) {
        long stillNanos = 1_000_000L * stillMillis(lease);
        long readAgainNanos = askedNanos + 1_000_000L * lease.renewMillis();
        return leases.newest().stream()
                .filter(seen -> seen.changedNanos() + stillNanos <= askedNanos)
                .allMatch(early -> leases.newest().stream()
                        .anyMatch(seen -> (seen.heardNanos() >= readAgainNanos || seen.readNanos() >= askedNanos)
                                && seen.observation()
                                        .datastore()
                                        .equals(early.observation().datastore())));
    }

    /**
     * The BMC has been caught at speaking of another machine, or erring for long: until it is set anew, or says "on",
     * it proves nothing and is told nothing.
     */
    public static boolean distrusted(StepDraft turn, HostId host) {
        return turn.alarmed(Message.ALARM_POWER_CONTRADICTED, host.value())
                || turn.alarmed(Message.ALARM_BMC_SWAPPED, host.value())
                || turn.alarmed(Message.ALARM_POWER_OFF_HIT, host.value());
    }

    /**
     * After a forced power-off: every other host that reported until then has reported since. One that went silent with
     * it may be the machine that was switched off, when the addresses of two BMCs are swapped.
     */
    private static boolean rightMachine(StepDraft turn, HostId host, PowerLadder power) {
        for (HostHealth other : turn.health.values()) {
            if (!other.host().equals(host) && wentWith(turn, other, power)) {
                return false;
            }
        }
        return true;
    }

    /** It reported until a forced power-off was sent, and has not since that was carried out. */
    private static boolean wentWith(StepDraft turn, HostHealth other, PowerLadder power) {
        long missedNanos = 1_500_000L * turn.settings().reportIntervalMillis();
        return other.heardNanos() != 0
                && other.heardNanos() >= power.offSentNanos() - missedNanos
                && other.heardNanos() <= power.offAcceptedNanos();
    }

    /** Notes the first renewal that is seen long after the BMC has begun to say "off". */
    public static void noteLateRenewal(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.suspicion(host);
        PowerLadder power = suspicion.power();
        if (power.lateRenewalNanos() == 0 && longAfter(turn, power.offSinceNanos(), suspicion.leaseAliveNanos())) {
            turn.put(host, suspicion.withPower(power.withLateRenewalNanos(suspicion.leaseAliveNanos())));
        }
    }

    /**
     * The host showed a sign of life after its BMC had said "off". Either the BMC errs, or the host has been switched
     * on since: the next read tells. One late renewal is no such sign, because a storage that pauses shows the last
     * renewal of a dead host only when the pause is over. A living host goes on renewing.
     */
    public static boolean doubts(StepDraft turn, Suspicion suspicion) {
        PowerLadder power = suspicion.power();
        return longAfter(turn, power.offSinceNanos(), suspicion.peers().aliveNanos())
                || longAfter(turn, power.lateRenewalNanos(), suspicion.leaseAliveNanos());
    }

    /** Later than the usual delay of reads and reports explains. False if the first instant is 0. */
    private static boolean longAfter(StepDraft turn, long firstNanos, long signNanos) {
        long delayNanos = 1_000_000L
                * (stillMillis(turn.settings().lease()) + turn.settings().reportIntervalMillis());
        return firstNanos != 0 && signNanos - firstNanos > delayNanos;
    }

    /** Tells of a BMC that says "off" of a host that lives, or whose power-off hit another host. */
    public static void tellContradictions(StepDraft turn, HostId host, LeaseView leases) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null) {
            return;
        }
        PowerLadder power = suspicion.power();
        if (power.wrong()) {
            Sign sign = sign(turn, host, leases, stillMillis(LeaseInForce.of(turn, host)));
            if (sign != null && !outdated(turn, sign)) {
                raise(turn, Message.ALARM_POWER_CONTRADICTED, host, sign.observer());
            }
        }
        if (power.readBack()) {
            for (HostHealth other : turn.health.values()) {
                if (!other.host().equals(host) && other.suspicion() != null && wentWith(turn, other, power)) {
                    raise(turn, Message.ALARM_POWER_OFF_HIT, host, other.host());
                }
            }
        }
    }

    /**
     * The observer no longer renews its own lease there: the datastore may have died, and the sign be of before. That
     * holds a proof back, but it convicts no BMC.
     */
    private static boolean outdated(StepDraft turn, Sign sign) {
        LeaseStatus own =
                sign.datastore() == null ? null : turn.health(sign.observer()).lease(sign.datastore());
        return own != null && own.ageMillis() > stillMillis(turn.settings().lease());
    }

    /** What a BMC says of a host at any time: "on" ends its contradiction, and "off" of a host that reports is one. */
    public static void heard(StepDraft turn, Event.PowerRead event) {
        if (event.power() == PowerState.ON) {
            turn.clear(Message.ALARM_POWER_CONTRADICTED, event.host().value());
        } else if (event.power() == PowerState.OFF
                && event.operation().equals(OperationId.NOBODY)
                && turn.health(event.host()).reporting()) {
            raise(turn, Message.ALARM_POWER_CONTRADICTED, event.host(), event.host());
        }
        if (event.operation().equals(OperationId.NOBODY)
                && turn.health(event.host()).reporting()
                && turn.facts().get(event.host()) instanceof HostFacts facts) {
            BmcSign sign = readSign(turn, event, turn.nanos());
            turn.put(facts.withPower(facts.power().ofWellHost(event.power(), event.tookMillis(), sign, turn.wall())));
        }
    }

    /** Notes the sign of life in this answer, and returns it. */
    public static BmcSign readSign(StepDraft turn, Event.PowerRead event, long askedNanos) {
        HostHealth health = turn.health(event.host());
        BmcSign sign = health.sign().read(event.sign(), askedNanos, turn.nanos());
        turn.put(health.withSign(sign));
        return sign;
    }

    static void raise(StepDraft turn, Message alarm, HostId host, HostId other) {
        turn.announce(alarm, host.value(), About.of(host), turn.name(host), turn.name(other));
    }
}
