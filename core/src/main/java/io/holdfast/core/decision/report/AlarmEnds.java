package io.holdfast.core.decision.report;

import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.NetworkAlarms;
import io.holdfast.core.decision.isolation.OnlyCopies;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.decision.recovery.WritesInFlight;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NetworkReach;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Ends alarms by what is known now. A rule that ends its alarm when something changes is not enough: the change may
 * happen while no manager leads, and the alarm would then stay for good.
 */
public final class AlarmEnds {
    private static final long DAY_MILLIS = 86_400_000;

    private AlarmEnds() {}

    /** Looks at every alarm. */
    public static void tick(StepDraft turn) {
        DatastoreCopies.tick(turn);
        for (Alarm alarm : turn.alarms().values()) {
            if (over(turn, alarm)) {
                turn.clear(alarm.message(), alarm.subject());
                turn.planDue |= alarm.message() == Message.ALARM_NETWORK_DOWN;
                if (alarm.message() == Message.ALARM_VM_LEFT_OUT) {
                    WritesInFlight.resume(turn); // Its disks are not known.
                }
                if (alarm.message() == Message.ALARM_DATASTORE_DOWN
                        || alarm.message() == Message.ALARM_DATASTORE_NO_ROOM) {
                    DatastoreOutage.over(turn, new DatastoreId(alarm.subject()));
                }
            }
        }
    }

    private static boolean over(StepDraft turn, Alarm alarm) {
        return switch (alarm.message()) {
            case ALARM_HOST_DOWN, ALARM_PARTITIONED, ALARM_AGENT_DOWN, ALARM_BMC, ALARM_STAYS_OFF ->
                reports(turn, alarm, (report, part) -> true);
            case ALARM_UPLINK -> uplinkIsBackOrRemoved(turn, alarm);
            case ALARM_BRIDGE, ALARM_TAP, ALARM_UNFILTERED, ALARM_ADDRESS ->
                new NetworkAlarms(turn, turn.health).over(alarm);
            case ALARM_NETWORK_DOWN ->
                allKnown(turn) && !NetworkReach.mostHaveLost(turn.cluster(), turn.health.values(), alarm.subject());
            case ALARM_STORAGE, ALARM_STORAGE_MISSING -> leaseIs(turn, alarm, LeaseStatus::renews);
            case ALARM_FORGED_MAIL -> leaseIs(turn, alarm, lease -> !lease.forgedMail());
            case ALARM_MANAGER_SIDE -> allKnown(turn) && turn.suspects.size() < 2;
            case ALARM_DATASTORE_DOWN ->
                allKnown(turn) && !DatastoreOutage.forEverybody(turn, new DatastoreId(alarm.subject()));
            case ALARM_DATASTORE_NO_ROOM ->
                allKnown(turn) && !DatastoreOutage.full(turn, new DatastoreId(alarm.subject()));
            case ALARM_PARKED, ALARM_STAYS_PARKED ->
                turn.liveOn(new HostId(alarm.subject())).isEmpty()
                        || reports(
                                turn,
                                alarm,
                                (report, part) ->
                                        report.vms().stream().noneMatch(run -> run.state() == VmState.PARKED));
            case ALARM_GUEST_PAUSED -> !PausedGuests.lasts(turn, new VmId(alarm.subject()));
            case ALARM_NO_HUGE_PAGES -> !MissingTuning.lacksHugePages(turn, new VmId(alarm.subject()));
            case ALARM_NO_CPU_SHARES -> !MissingTuning.lacksCpuAllocation(turn, new VmId(alarm.subject()));
            case ALARM_NO_NETWORK_LIMIT -> !MissingTuning.lacksNetworkLimit(turn, new VmId(alarm.subject()));
            case ALARM_NFS_UNSAFE -> leaseIs(turn, alarm, UnsafeMounts::safe);
            case ALARM_SAN_METADATA -> SanMetadata.roomy(turn, new DatastoreId(alarm.subject()));
            case ALARM_DATASTORE_COPIES, ALARM_CEPH_SITE, ALARM_CEPH_OLD_KEY ->
                !turn.datastores().containsKey(new DatastoreId(alarm.subject()));
            case ALARM_CEPH_ONLY_COPY, ALARM_CEPH_WITHDRAWN -> OnlyCopies.gone(turn, alarm.subject());
            case ALARM_STRANGER -> Strangers.gone(turn, new HostId(alarm.subject()));
            case ALARM_VM_LEFT_OUT -> leftOutEnded(turn, alarm);
            case ALARM_REPLICA_UNSETTLED -> !Settling.hasFailed(turn, new VmId(alarm.subject()));
            case ALARM_STOP_STUCK -> !StuckStops.lasts(turn, new VmId(alarm.subject()));
            case ALARM_RAN_TWICE, ALARM_FORGED_RECORD, ALARM_MOVE_NETWORK ->
                turn.wall() - alarm.sinceWallMillis() > DAY_MILLIS;
            default -> false;
        };
    }

    /** The host of a subject {@code HOST} or {@code HOST/PART} reports, and its report shows that the part is well. */
    private static boolean reports(StepDraft turn, Alarm alarm, BiPredicate<Report, String> well) {
        String[] subject = alarm.subject().split("/", 2);
        HostHealth health = turn.health(new HostId(subject[0]));
        Report report = health.reporting() && !HostReports.ofAnotherBoot(turn, health.host()) ? health.report() : null;
        return report != null && well.test(report, subject[subject.length - 1]);
    }

    /** Its subject is {@code HOST/VM}. */
    private static boolean leftOutEnded(StepDraft turn, Alarm alarm) {
        return !turn.hosts().containsKey(new HostId(alarm.subject().split("/", 2)[0]))
                || reports(
                        turn,
                        alarm,
                        (report, vm) -> report.inventoryComplete()
                                && report.vms().stream()
                                        .noneMatch(run -> run.vm().value().equals(vm) && run.state() != VmState.ENDED));
    }

    private static boolean leaseIs(StepDraft turn, Alarm alarm, Predicate<LeaseStatus> well) {
        return reports(
                turn,
                alarm,
                (report, datastore) -> report.leases().stream()
                        .filter(lease -> lease.datastore().value().equals(datastore))
                        .allMatch(well));
    }

    private static boolean uplinkIsBackOrRemoved(StepDraft turn, Alarm alarm) {
        Host host = turn.hosts().get(new HostId(alarm.subject().split("/", 2)[0]));
        return reports(
                turn,
                alarm,
                (report, network) ->
                        carries(report, network) || NetworkReach.removed(turn.cluster(), host, report, network));
    }

    private static boolean carries(Report report, String network) {
        return report.uplinks().stream()
                .anyMatch(uplink -> uplink.network().equals(network) && uplink.carrier() && uplink.adminUp());
    }

    /** A manager that has just started knows nothing yet, and that is no good news. */
    private static boolean allKnown(StepDraft turn) {
        return turn.facts().keySet().stream()
                .map(turn::health)
                .allMatch(host -> host.reporting() || host.suspicion() != null);
    }
}
