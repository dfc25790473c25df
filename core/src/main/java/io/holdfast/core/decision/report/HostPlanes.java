package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.NetworkAlarms;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.decision.recovery.Gate;
import io.holdfast.core.decision.recovery.Patience;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RunEnds;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LinkTrouble;
import io.holdfast.core.health.NetworkReach;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.TapStatus;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.policy.Action;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** The storage and business planes of a host that reports (safety argument, sections 4 and 7). */
public final class HostPlanes {
    /** Asked politely for this long before a guest is killed to be restarted elsewhere. */
    private static final int GRACE_MILLIS = 10_000;

    private HostPlanes() {}

    /** Looks at the host's own leases, as far as something about them has changed. */
    public static void leases(StepDraft turn, HostId host, @Nullable Report last, Report report, boolean fresh) {
        for (int at = 0; at < report.leases().size(); at++) {
            LeaseStatus lease = report.leases().get(at);
            LeaseStatus before =
                    last != null && at < last.leases().size() ? last.leases().get(at) : null;
            if (lease.forgedMail()) {
                turn.raise(
                        Message.ALARM_FORGED_MAIL,
                        host.value() + "/" + lease.datastore().value(),
                        List.of(turn.name(host), turn.name(lease.datastore())));
            }
            DatastoreOutage.neverHeld(turn, host, lease);
            boolean same = !fresh
                    && before != null
                    && before.datastore().equals(lease.datastore())
                    && before.held() == lease.held()
                    && before.renews() == lease.renews()
                    && before.legs().full() == lease.legs().full()
                    && before.generation() == lease.generation();
            if (same) {
                continue;
            }
            String subject = host.value() + "/" + lease.datastore().value();
            if (lease.renews()) {
                turn.clear(Message.ALARM_STORAGE, subject);
            } else if (lease.ageMillis() >= 0) {
                DatastoreOutage.alarm(turn, host, lease.datastore());
            }
            newGeneration(turn, host, report, lease);
            if (!lease.held() && !lease.legs().two()) {
                lost(turn, host, lease);
            }
        }
    }

    /**
     * A later generation begins only after every VM with a disk there has been reaped or parked (section 4). A run that
     * the same report shows alive is not concluded to have ended.
     */
    private static void newGeneration(StepDraft turn, HostId host, Report report, LeaseStatus lease) {
        for (VmId vm : turn.liveOn(host)) {
            Placement placement = turn.liveHere(vm, host);
            long generation = placement.generationOn(lease.datastore());
            if (generation == 0
                    || lease.generation() <= generation
                    || (report.status(vm, placement.run()) instanceof VmStatus status
                            && status.state() != VmState.ENDED)
                    || report.handedOver(vm, placement.run())) {
                continue;
            }
            Recoveries.affect(turn, vm, host, Verdict.STORAGE_LOST, lostEvidence(turn, host, lease));
            RunEnds.told(turn, placement, EndCause.SELF_FENCED, Proof.ProcessEnded.How.NEW_GENERATION);
        }
    }

    private static List<Evidence> lostEvidence(StepDraft turn, HostId host, LeaseStatus lease) {
        return turn.evidence(
                host, Evidence.Plane.STORAGE, Message.SEEN_LEASE_LOST, turn.name(lease.datastore()), lease.error());
    }

    /**
     * This generation is over: a host that can't park kills every VM with a disk there, and each end that it reports is
     * the proof.
     */
    private static void lost(StepDraft turn, HostId host, LeaseStatus lease) {
        boolean told = DatastoreOutage.forEverybody(turn, lease.datastore());
        for (VmId vm : turn.liveOn(host)) {
            Placement placement = turn.liveHere(vm, host);
            long generation = placement.generationOn(lease.datastore());
            // 0: the VM has no disk there. A new datastore's lease has that number too, until it begins.
            if (generation == 0 || generation != lease.generation()) {
                continue;
            }
            if (!told) {
                told = true;
                turn.tell(
                        Message.HOST_VERDICT_STORAGE_LOST,
                        About.of(host),
                        turn.name(host),
                        turn.name(lease.datastore()));
            }
            Recoveries.affect(turn, vm, host, Verdict.STORAGE_LOST, lostEvidence(turn, host, lease));
        }
    }

    /**
     * Follows the uplinks of business networks. A network is down when all its uplinks are; it counts after the set
     * number of reports.
     */
    static void uplinks(StepDraft turn, HostId host, Report report) {
        PSortedMap<String, Long> before = turn.health(host).networksDown();
        PSortedMap<String, Long> down =
                NetworkReach.down(turn.cluster(), turn.hosts().get(host), before, report, turn.nanos());
        if (!down.equals(before)) {
            turn.put(turn.health(host).withNetworksDown(down));
            turn.planDue = true;
            for (String network : before.keySet()) {
                if (!down.containsKey(network)) {
                    turn.clear(Message.ALARM_UPLINK, host.value() + "/" + network);
                }
            }
        }
        for (UplinkStatus uplink : report.uplinks()) {
            if (uplink.trouble() == LinkTrouble.SILENT
                    && turn.health(host).degradation(Evidence.Plane.BUSINESS, uplink.network()) != null) {
                blameSwitch(turn, uplink.network());
            }
        }
        long limit = turn.settings().silenceNanos();
        for (var network : down.entrySet()) {
            if (turn.nanos() - network.getValue() >= limit) {
                networkDown(turn, host, network.getKey(), network.getValue());
            }
        }
    }

    /** Bridges, taps and addresses. They end no guest. */
    static void networking(StepDraft turn, HostId host, @Nullable Report last, Report report) {
        Networking now = report.hardware().networking();
        Networking before = last == null ? now : last.hardware().networking();
        turn.planDue |= !now.broken().equals(before.broken());
        for (TapStatus tap : now.mendedSince(before)) {
            turn.tell(Message.VM_TAP_MENDED, About.of(host, tap.vm()), turn.name(tap.vm()), tap.bridge(), tap.tap());
        }
        for (NetworkAlarms.Due due : new NetworkAlarms(turn, turn.health).shownBy(host, turn.nanos())) {
            turn.announce(
                    due.alarm(), due.subject(), due.about(), due.arguments().toArray(String[]::new));
            turn.raise(due.alarm(), due.subject(), due.arguments());
        }
    }

    /** Raises the alarm if most hosts have lost this network, and says whether they have. */
    private static boolean blameSwitch(StepDraft turn, String network) {
        boolean most = NetworkReach.mostHaveLost(turn.cluster(), turn.health.values(), network);
        if (most) {
            turn.raise(Message.ALARM_NETWORK_DOWN, network, List.of(network));
        }
        return most;
    }

    private static void networkDown(StepDraft turn, HostId host, String network, long sinceNanos) {
        String subject = host.value() + "/" + network;
        boolean isNew = !turn.alarmed(Message.ALARM_UPLINK, subject);
        if (isNew) {
            turn.planDue = true;
            turn.raise(Message.ALARM_UPLINK, subject, List.of(turn.name(host), network));
            turn.tell(Message.HOST_VERDICT_UPLINK_LOST, About.of(host), turn.name(host), network);
        }
        if (blameSwitch(turn, network)) {
            return;
        }
        LiveTargets targets = new LiveTargets(turn);
        List<Vm> toLeave = turn.liveOn(host).stream()
                .map(turn.vms()::get)
                .filter(vm -> vm != null && restarts(turn, vm, network, targets))
                .toList();
        List<Evidence> evidence = turn.evidence(host, Evidence.Plane.BUSINESS, Message.SEEN_UPLINK_DOWN, network);
        Predicate<Vm> waited =
                vm -> Patience.over(turn, sinceNanos, turn.settings().patienceMillis(vm.ha()));
        for (VmId id : Gate.evict(turn, host, toLeave, waited, Verdict.UPLINK_LOST, evidence)) {
            turn.stop(turn.liveHere(id, host), false, GRACE_MILLIS);
        }
    }

    /** The policy has it stopped here and restarted elsewhere. Moving live is {@code MigrationReasons}'. */
    private static boolean restarts(StepDraft turn, Vm vm, String network, LiveTargets targets) {
        Action action = turn.policy(vm).action(false, false, true);
        return vm.connectedNetworks().contains(network)
                && !turn.haPaused()
                && !turn.recoveries.containsKey(vm.id())
                && (action == Action.STOP_AND_RESTART
                        || action == Action.RESTART_WHEN_PROVEN
                        || (action == Action.MIGRATE_OR_RESTART
                                && (!vm.ha().liveMigration() || targets.whyTied(vm) != null)));
    }
}
