package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.List;

/**
 * Whether the machine that says Hello is the host whose name it gives. A certificate, a restored system disk or a clone
 * brings the name along, and "a later boot" of another machine says nothing about the processes of the first one: its
 * word ends nothing, and its connection is refused.
 */
public final class HostIdentity {
    /** The second machine dials several times a second: when it has been quiet for this long, it has gone. */
    private static final long GONE_NANOS = 60_000_000_000L;
    /** After a pause like this somebody dials anew: a host that boots again, and not a machine that goes on trying. */
    private static final long PAUSE_NANOS = 5_000_000_000L;

    private HostIdentity() {}

    /** Another machine than the one that is known, or another boot while the VMs of the known one may live. */
    public static boolean another(StepDraft turn, HostId host, Hello hello) {
        HostFacts known = turn.facts().get(host);
        if (known == null) {
            return false;
        }
        return otherMachine(known, hello)
                || (!known.bootId().equals(hello.bootId()) && formerBootMayLive(turn, host, known, hello));
    }

    private static boolean otherMachine(HostFacts known, Hello hello) {
        return !known.machine().isEmpty()
                && !hello.machine().isEmpty()
                && !known.machine().equals(hello.machine());
    }

    /**
     * Machines may be alike (copied virtual ones, boards without a number of their own): then only the storage shows
     * that both live. An agent that is restarted renews nothing while its VMs write, so a lease that stands still shows
     * an end only when it has expired. For a host that has plainly booted two renewals are enough.
     */
    private static boolean formerBootMayLive(StepDraft turn, HostId host, HostFacts known, Hello hello) {
        LeaseView leases = null;
        for (VmId vm : turn.liveOn(host)) {
            Placement placement = turn.liveHere(vm, host);
            if (placement.hostBootId().equals(hello.bootId())) {
                continue;
            }
            if (mayLiveOnGrants(turn, host, known, hello)) {
                return true;
            }
            leases = leases == null ? LeaseView.of(turn, host) : leases;
            for (LeaseGeneration lease : placement.generations()) {
                LeaseView.Seen seen = leases.longestUnchanged(lease.datastore(), lease.generation());
                if (seen == null) {
                    if (leases.generation(lease.datastore()) == 0 && leftOut(turn, host, lease.datastore())) {
                        return true;
                    }
                    continue;
                }
                boolean booted =
                        likeTheHost(turn, host, known, hello) && !claimedBefore(turn, host, seen.changedNanos());
                if (turn.nanos() - seen.changedNanos()
                                < (booted ? renewedWithinNanos(turn, host) : expiryNanos(turn, host))
                        || (!booted && Grants.given(turn, host) && turn.leading && !Grants.expired(turn, host, seen))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A grant shows life as a renewal does, and also where nobody can read the slots. */
    private static boolean mayLiveOnGrants(StepDraft turn, HostId host, HostFacts known, Hello hello) {
        long granted = turn.leases.grantedNanos(host);
        boolean booted = likeTheHost(turn, host, known, hello) && !claimedBefore(turn, host, granted);
        return known.granted()
                && turn.nanos() - granted
                        < (booted
                                ? renewedWithinNanos(turn, host)
                                : expiryNanos(turn, host) + 1_000_000L * Graces.millis(turn, host));
    }

    /** An agent reads the host's slot and does not report it: it would, if the slot stood still. */
    private static boolean leftOut(StepDraft turn, HostId host, DatastoreId datastore) {
        for (HostHealth observer : turn.health.values()) {
            Report report = observer.report();
            if (report != null
                    && observer.reporting()
                    && !observer.host().equals(host)
                    && report.leavesOut(datastore)
                    && report.observationsOf(host).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Same hardware and same address. The address is known at the door only, and has been looked at there. */
    private static boolean likeTheHost(StepDraft turn, HostId host, HostFacts known, Hello hello) {
        return known.machine().equals(hello.machine())
                && (hello.address().isEmpty()
                        || hello.address().equals(turn.host(host).managementAddress()));
    }

    /**
     * Somebody has been dialling under this host's name since before the lease was renewed last: no later boot of the
     * host can have done that.
     */
    private static boolean claimedBefore(StepDraft turn, HostId host, long renewedNanos) {
        LeaderMemory.Claim claim = turn.claims.get(host);
        return claim != null && goesOn(turn, claim) && claim.firstNanos() < renewedNanos;
    }

    private static boolean goesOn(StepDraft turn, LeaderMemory.Claim claim) {
        return turn.nanos() - claim.lastNanos() < PAUSE_NANOS;
    }

    /** Somebody renews a lease of this host. */
    public static boolean renews(StepDraft turn, HostId host) {
        return turn.nanos() - LeaseView.of(turn, host).lastChangeNanos() < renewedWithinNanos(turn, host);
    }

    private static long renewedWithinNanos(StepDraft turn, HostId host) {
        return 2_000_000L * LeaseInForce.of(turn, host).renewMillis();
    }

    private static long expiryNanos(StepDraft turn, HostId host) {
        return 1_000_000L * LeaseInForce.of(turn, host).expiryMillis();
    }

    /** Nothing that comes over the present connection is this host's word. */
    public static boolean spokenByAnother(StepDraft turn, HostId host) {
        HostHealth health = turn.health(host);
        Hello hello = health.hello();
        return hello != null && another(turn, host, hello);
    }

    /** Another machine has said Hello under this host's name. It ends nothing; people are told. */
    public static void claimed(StepDraft turn, HostId host, Hello hello) {
        if (!turn.hosts().containsKey(host)) {
            Strangers.refused(turn, host);
            return;
        }
        LeaderMemory.Claim before = turn.claims.get(host);
        long first = before != null && goesOn(turn, before) ? before.firstNanos() : turn.nanos();
        turn.claims = turn.claims.plus(host, new LeaderMemory.Claim(first, turn.nanos()));
        HostFacts known = turn.facts().get(host);
        if (!turn.leading || known == null || turn.alarmed(Message.ALARM_TWO_MACHINES, host.value())) {
            return;
        }
        // A host that has booted is not called two machines: its former lease has expired before this.
        boolean certain = turn.nanos() - first >= expiryNanos(turn, host) + renewedWithinNanos(turn, host);
        if (otherMachine(known, hello) || certain) {
            List<String> arguments = List.of(
                    turn.name(host),
                    known.machine(),
                    known.bootId(),
                    turn.host(host).managementAddress(),
                    hello.machine(),
                    hello.bootId(),
                    hello.address());
            turn.raise(Message.ALARM_TWO_MACHINES, host.value(), arguments);
            turn.tell(Message.ALARM_TWO_MACHINES, About.of(host), arguments.toArray(String[]::new));
        }
    }

    /** The alarm goes when the second machine has been quiet for a while; a new leader begins to count anew. */
    public static void tick(StepDraft turn) {
        for (Alarm alarm : turn.alarms().values()) {
            if (alarm.message() != Message.ALARM_TWO_MACHINES) {
                continue;
            }
            HostId host = new HostId(alarm.subject());
            LeaderMemory.Claim claim = turn.claims.get(host);
            if (claim == null) {
                turn.claims = turn.claims.plus(host, new LeaderMemory.Claim(turn.nanos(), turn.nanos()));
            } else if (turn.nanos() - claim.lastNanos() > GONE_NANOS) {
                turn.claims = turn.claims.minus(host);
                turn.clear(Message.ALARM_TWO_MACHINES, host.value());
            }
        }
    }

    /**
     * A new certificate has been made for this host: a person may be replacing its machine. The next machine to connect
     * is this host, unless the present one reports, or a process of a VM may be alive there: what becomes of that is
     * known of the present machine only.
     */
    public static void enrolled(StepDraft turn, HostId host) {
        HostFacts known = turn.facts().get(host);
        if (known != null && !turn.health(host).reporting() && turn.liveOn(host).isEmpty()) {
            turn.put(known.withMachine(""));
        }
    }
}
