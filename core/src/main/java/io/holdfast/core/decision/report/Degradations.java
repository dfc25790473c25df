package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.health.Degradation;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LinkTrouble;
import io.holdfast.core.health.NetworkReach;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/**
 * Planes that work badly (safety argument, section 7: the third value of each plane). It never restarts a VM and is no
 * verdict: it is told, new VMs rather go elsewhere, and where the cluster says so {@code MigrationReasons} moves away
 * live what uses the degraded part.
 *
 * <p>Hysteresis: trouble counts when reports have shown it for five seconds, and is over when none has for thirty; VMs
 * leave, where they are to, after twenty. A part that fails altogether is no longer degraded: that is a fault.
 */
public final class Degradations {
    static final long COUNTS_AFTER_NANOS = 5_000_000_000L;
    static final long OVER_AFTER_NANOS = 30_000_000_000L;

    private static final Set<Message> ALARMS = Set.of(
            Message.ALARM_STORAGE_SLOW,
            Message.ALARM_LAST_PATH,
            Message.ALARM_UPLINKS_FEWER,
            Message.ALARM_BOND_MEMBER,
            Message.ALARM_BOND_PARTNER,
            Message.ALARM_UPLINK_ISOLATED,
            Message.ALARM_LINK_ERRORS);

    private Degradations() {}

    /** Takes in what a report shows. */
    static void reported(StepDraft turn, HostId host, Report report) {
        HostHealth health = turn.health(host);
        if (health.degraded().isEmpty() && sound(report)) {
            return;
        }
        TreeMap<String, Degradation> seen = seen(turn, host, report);
        PSortedMap<String, Degradation> after = health.degraded();
        for (Degradation known : health.degraded().values()) {
            String key = Degradation.key(known.plane(), known.part());
            boolean over =
                    turn.nanos() - known.lastNanos() >= OVER_AFTER_NANOS || failed(turn.health(host), report, known);
            if (!seen.containsKey(key) && (over || !known.counts())) {
                after = after.minus(key);
                ends(turn, host, known);
            }
        }
        for (var entry : seen.entrySet()) {
            Degradation known = after.get(entry.getKey());
            Degradation now = next(turn, known, entry.getValue());
            after = after.plus(entry.getKey(), now);
            if (now.counts() && (known == null || !known.counts() || known.reason() != now.reason())) {
                begins(turn, host, known, now);
            }
        }
        turn.put(turn.health(host).withDegraded(after));
    }

    /** The same trouble goes on, or becomes another one; another one counts at once where the first did. */
    private static Degradation next(StepDraft turn, @Nullable Degradation known, Degradation seen) {
        if (known == null) {
            return seen;
        }
        boolean counts = known.counts() || turn.nanos() - known.firstNanos() >= COUNTS_AFTER_NANOS;
        return known.reason() == seen.reason()
                ? known.seen(turn.nanos(), counts)
                : new Degradation(
                        seen.plane(),
                        seen.part(),
                        seen.reason(),
                        seen.arguments(),
                        known.firstNanos(),
                        turn.nanos(),
                        counts);
    }

    private static boolean sound(Report report) {
        for (LeaseStatus lease : report.leases()) {
            if (lease.slow() || lease.pathsUp() == 1) {
                return false;
            }
        }
        return sound(report.uplinks()) && sound(report.managementUplinks());
    }

    private static boolean sound(List<UplinkStatus> uplinks) {
        for (UplinkStatus uplink : uplinks) {
            if (!uplink.up() || uplink.trouble() != LinkTrouble.NONE) {
                return false;
            }
        }
        return true;
    }

    private static TreeMap<String, Degradation> seen(StepDraft turn, HostId host, Report report) {
        TreeMap<String, Degradation> seen = new TreeMap<>();
        for (LeaseStatus lease : report.leases()) {
            boolean lastPath = lease.pathsUp() == 1;
            if (lease.renews() && (lastPath || lease.slow())) {
                see(
                        turn,
                        seen,
                        Evidence.Plane.STORAGE,
                        lease.datastore().value(),
                        lastPath ? Message.ALARM_LAST_PATH : Message.ALARM_STORAGE_SLOW,
                        List.of(turn.name(host), turn.name(lease.datastore())));
            }
        }
        links(turn, host, seen, Evidence.Plane.BUSINESS, report.uplinks());
        links(turn, host, seen, Evidence.Plane.MANAGEMENT, report.managementUplinks());
        return seen;
    }

    private static void links(
            StepDraft turn,
            HostId host,
            TreeMap<String, Degradation> seen,
            Evidence.Plane plane,
            List<UplinkStatus> uplinks) {
        for (UplinkStatus uplink : uplinks) {
            Message reason = !uplink.up()
                    ? Message.ALARM_UPLINKS_FEWER
                    : switch (uplink.trouble()) {
                        case NONE -> null;
                        case MEMBER_DOWN -> Message.ALARM_BOND_MEMBER;
                        case NO_PARTNER -> Message.ALARM_BOND_PARTNER;
                        case ERRORS -> Message.ALARM_LINK_ERRORS;
                        case SILENT ->
                            NetworkReach.othersSend(turn.health.values(), host, uplink.network())
                                    ? Message.ALARM_UPLINK_ISOLATED
                                    : null;
                    };
            if (reason != null && carries(uplinks, uplink.network())) {
                String network = plane == Evidence.Plane.MANAGEMENT ? "management" : uplink.network();
                List<String> arguments = List.of(turn.name(host), network, uplink.interfaceName(), uplink.detail());
                see(turn, seen, plane, uplink.network(), reason, arguments);
            }
        }
    }

    /** The network has an uplink left: without any, its plane is not degraded but at fault. */
    private static boolean carries(List<UplinkStatus> uplinks, String network) {
        for (UplinkStatus uplink : uplinks) {
            if (uplink.network().equals(network) && uplink.up()) {
                return true;
            }
        }
        return false;
    }

    /** The first trouble of a part is the one that is told. */
    private static void see(
            StepDraft turn,
            TreeMap<String, Degradation> seen,
            Evidence.Plane plane,
            String part,
            Message reason,
            List<String> arguments) {
        int takes = reason.arity();
        seen.putIfAbsent(
                Degradation.key(plane, part),
                new Degradation(plane, part, reason, arguments.subList(0, takes), turn.nanos(), turn.nanos(), false));
    }

    private static boolean failed(HostHealth health, Report report, Degradation known) {
        return switch (known.plane()) {
            case STORAGE ->
                report.leases().stream()
                        .anyMatch(lease -> lease.datastore().value().equals(known.part()) && !lease.renews());
            case BUSINESS -> health.networksDown().containsKey(known.part());
            case MANAGEMENT, POWER -> false;
        };
    }

    private static void begins(StepDraft turn, HostId host, @Nullable Degradation before, Degradation now) {
        if (before != null && before.reason() != now.reason()) {
            turn.clear(before.reason(), subject(host, before));
        }
        turn.raise(now.reason(), subject(host, now), now.arguments());
        turn.tell(now.reason(), About.of(host), now.arguments().toArray(String[]::new));
        FailoverStory.see(turn, host, now.plane(), now.reason(), now.arguments().toArray(String[]::new));
        turn.planDue = true;
    }

    private static void ends(StepDraft turn, HostId host, Degradation known) {
        if (!known.counts()) {
            return;
        }
        turn.clear(known.reason(), subject(host, known));
        turn.tell(
                Message.HOST_PLANE_WELL,
                About.of(host),
                turn.name(host),
                known.arguments().get(1));
        turn.planDue = true;
    }

    private static String subject(HostId host, Degradation degradation) {
        return host.value() + "/" + Degradation.key(degradation.plane(), degradation.part());
    }

    /**
     * A new leader knows from the alarms that stand what counted before it: it goes on counting until reports have been
     * free of it for long enough.
     */
    public static void restore(StepDraft turn) {
        for (Alarm alarm : turn.alarms().values()) {
            String[] subject = alarm.subject().split("/", 3);
            if (!ALARMS.contains(alarm.message()) || subject.length != 3) {
                continue;
            }
            HostId host = new HostId(subject[0]);
            if (!turn.hosts().containsKey(host)) {
                turn.clear(alarm.message(), alarm.subject());
                continue;
            }
            Evidence.Plane plane = Evidence.Plane.valueOf(subject[1]);
            Degradation counted = new Degradation(
                    plane, subject[2], alarm.message(), alarm.arguments(), turn.nanos(), turn.nanos(), true);
            turn.put(turn.health(host)
                    .withDegraded(turn.health(host).degraded().plus(Degradation.key(plane, subject[2]), counted)));
        }
    }
}
