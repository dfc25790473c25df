package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.Change;
import io.holdfast.core.LeaseView;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.datastores.InUse;
import io.holdfast.core.decision.detection.Suspicions;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.isolation.StrayRuns;
import io.holdfast.core.decision.movement.HostMaintenance;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RunEnds;
import io.holdfast.core.decision.report.FailingHardware;
import io.holdfast.core.decision.report.HostIdentity;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.stretch.HostSites;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Requests about hosts. */
final class HostRequests {
    private HostRequests() {}

    static @Nullable Rejected add(StepDraft turn, Host host) {
        if (turn.hosts().containsKey(host.id())) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "id",
                    Refusal.REJECT_ID_TAKEN,
                    host.id().value());
        }
        int slot = freeSlot(turn);
        if (slot < 0) {
            return reject(
                    Rejected.Code.CONFLICT, "leaseSlot", Refusal.REJECT_NO_SLOT, String.valueOf(Cluster.LEASE_SLOTS));
        }
        Rejected rejected = Validation.host(turn, host);
        if (rejected == null) {

            turn.put(turn.cluster().withNextLeaseSlot(slot + 1));
            turn.put(host.withLeaseSlot(slot).withQualification(Qualification.NONE));
            turn.put(HostHealth.unknown(host.id(), turn.nanos()));
            followSites(turn);
        }
        return rejected;
    }

    /**
     * Slots are given out in a circle, so that the slot of a removed host rests for long. The new host takes it only
     * when nobody renews it any more. -1: all are in use.
     */
    private static int freeSlot(StepDraft turn) {
        boolean[] used = new boolean[Cluster.LEASE_SLOTS];
        for (Host host : turn.hosts().values()) {
            used[host.leaseSlot() % used.length] = true;
        }
        for (int ahead = 0; ahead < used.length; ahead++) {
            int slot = (turn.cluster().nextLeaseSlot() + ahead) % used.length;
            if (!used[slot]) {
                return slot;
            }
        }
        return -1;
    }

    static @Nullable Rejected change(StepDraft turn, Host host) {
        Host before = turn.hosts().get(host.id());
        if (before == null) {
            return Rejected.unknown(host.id());
        }
        Host changed = SwitchRequests.keepPortGroups(turn, before, host)
                .withLeaseSlot(before.leaseSlot())
                .withQualification(before.qualification())
                .withDeviceLabels(before.deviceLabels());
        Rejected rejected = Rejected.first(
                Validation.host(turn, host),
                InUse.host(turn, before, changed, turn.liveOn(before.id())),
                host.site().equals(before.site()) ? null : RuleValidation.atOtherSite(turn, changed));
        if (rejected != null) {
            return rejected;
        }
        turn.put(changed);
        followSites(turn);
        if (!Objects.equals(host.bmc(), before.bmc())) {
            trustBmcAgain(turn, host.id());
        }
        return null;
    }

    static @Nullable Rejected remove(StepDraft turn, String actor, HostId id) {
        Host host = turn.hosts().get(id);
        if (host == null) {
            return Rejected.unknown(id);
        }
        if (!turn.liveOn(id).isEmpty()) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "host",
                    Refusal.REJECT_HOST_IN_USE,
                    host.name(),
                    turn.name(turn.liveOn(id).first()));
        }
        for (Rule rule : turn.rules().values()) {
            if (rule instanceof Rule.VmHost vmHost
                    && vmHost.sites().isEmpty()
                    && vmHost.hosts().stream().anyMatch(entry -> entry.host().equals(id))) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "host",
                        Refusal.REJECT_HOST_IN_RULE,
                        host.name(),
                        rule.id().value());
            }
        }
        Rejected rules = RuleValidation.withoutHost(turn, id);
        if (rules != null) {
            return rules;
        }
        StrayRuns.removed(turn, id, actor);
        turn.health = turn.health.minus(id);
        turn.suspects = turn.suspects.minus(id);
        turn.removeWork(id);
        turn.change(new Change.RemoveHost(id));
        followSites(turn);
        for (Alarm alarm : turn.alarms().values()) {
            if (alarm.subject().equals(id.value()) || alarm.subject().startsWith(id.value() + "/")) {
                turn.clear(alarm.message(), alarm.subject());
            }
        }
        Architectures.review(turn);
        return null;
    }

    private static void followSites(StepDraft turn) {
        for (Rule rule : turn.rules().values()) {
            Rule resolved = HostSites.resolve(rule, turn.hosts().values());
            if (!resolved.equals(rule)) {
                turn.put(resolved);
            }
        }
    }

    static @Nullable Rejected setBmc(StepDraft turn, Request.SetBmc set) {
        Host host = turn.hosts().get(set.host());
        if (host == null) {
            return Rejected.unknown(set.host());
        }
        Rejected rejected = BmcValidation.check(turn, host, set.bmc());
        if (rejected == null) {
            turn.put(host.withBmc(set.bmc()));
            trustBmcAgain(turn, host.id());
        }
        return rejected;
    }

    static @Nullable Rejected qualify(StepDraft turn, Request.QualifyHost qualify) {
        Host host = turn.hosts().get(qualify.host());
        if (host == null) {
            return Rejected.unknown(qualify.host());
        }
        HostFacts facts = turn.facts().get(host.id());
        if (facts == null || !facts.machine().equals(qualify.measured().machine())) {
            return reject(Rejected.Code.CONFLICT, "machine", Refusal.REJECT_OTHER_MACHINE, host.name());
        }
        turn.put(host.withQualification(qualify.measured().over(host.qualification())));
        return null;
    }

    private static void trustBmcAgain(StepDraft turn, HostId host) {
        for (Message alarm : List.of(
                Message.ALARM_BMC,
                Message.ALARM_BMC_SWAPPED,
                Message.ALARM_POWER_CONTRADICTED,
                Message.ALARM_POWER_OFF_HIT)) {
            turn.clear(alarm, host.value());
        }
        FailingHardware.forget(turn, host);
    }

    static @Nullable Rejected setAdmin(StepDraft turn, HostId id, AdminState admin) {
        Host host = turn.hosts().get(id);
        if (host == null) {
            return Rejected.unknown(id);
        }
        turn.put(host.withAdmin(admin));
        HostMaintenance.adminChanged(turn, host.withAdmin(admin));
        if (admin == AdminState.ENABLED && host.admin() != admin) {
            turn.cameBack = turn.cameBack.plus(id, turn.nanos());
        }
        return null;
    }

    static @Nullable Rejected enrol(StepDraft turn, HostId id) {
        if (!turn.hosts().containsKey(id)) {
            return Rejected.unknown(id);
        }
        HostIdentity.enrolled(turn, id);
        return null;
    }

    static @Nullable Rejected liftHold(StepDraft turn, HostId id) {
        if (!turn.hosts().containsKey(id)) {
            return Rejected.unknown(id);
        }
        Suspicions.liftHold(turn, id);
        return null;
    }

    /**
     * Proof by a person (safety argument, section 3): stated twice, with a reason, audited; only of a host that has
     * been found to have failed and whose VMs may still run, and never against a sign of life.
     */
    static @Nullable Rejected confirmIsolation(StepDraft turn, String actor, Request.ConfirmIsolation confirm) {
        Host host = turn.hosts().get(confirm.host());
        if (host == null) {
            return Rejected.unknown(confirm.host());
        }
        HostHealth health = turn.health(confirm.host());
        if (health.connected() && health.suspicion() == null) {
            return reject(Rejected.Code.NOT_NOW, "host", Refusal.REJECT_HOST_ALIVE, host.name());
        }
        if (!confirm.hostNameAgain().equals(host.name())) {
            return reject(
                    Rejected.Code.INVALID,
                    "hostNameAgain",
                    Refusal.REJECT_CONFIRM_NAME,
                    host.name(),
                    confirm.hostNameAgain());
        }
        if (confirm.reason().isBlank()) {
            return reject(Rejected.Code.INVALID, "reason", Refusal.REJECT_REASON_EMPTY);
        }
        Suspicion suspicion = health.suspicion();
        if (suspicion == null
                || !suspicion.announced()
                || turn.liveOn(host.id()).isEmpty()) {
            return reject(Rejected.Code.NOT_NOW, "host", Refusal.REJECT_NOTHING_TO_CONFIRM, host.name());
        }
        LeaseView leases = LeaseView.of(turn, host.id());
        Rejected alive = alive(turn, host, leases);
        if (alive != null) {
            return alive;
        }
        turn.tell(Message.OPERATOR_CONFIRMED, About.of(host.id()), actor, host.name(), confirm.reason());
        Proof proof = new Proof.OperatorConfirmed(host.id(), turn.wall(), actor, confirm.reason());
        turn.put(host.id(), suspicion.withVerdict(Verdict.OPERATOR));
        for (VmId vm : turn.liveOn(host.id())) {
            Placement placement = turn.liveHere(vm, host.id());
            Recoveries.affect(turn, vm, host.id(), Verdict.OPERATOR, List.of());
            DatastoreId unseen = SignsOfLife.unseen(turn, placement, leases);
            if (unseen == null) {
                RunEnds.end(turn, placement, List.of(proof), null);
            } else {
                turn.tell(
                        Message.OPERATOR_UNSEEN,
                        About.of(host.id(), vm),
                        turn.name(vm),
                        host.name(),
                        turn.name(unseen));
            }
        }
        return null;
    }

    /**
     * What speaks against a person's word. Writes in flight have landed too when nothing does. A datastore that nobody
     * sees holds back the runs that may write there, and the word as a whole only when no other run is left.
     */
    private static @Nullable Rejected alive(StepDraft turn, Host host, LeaseView leases) {
        LeaseProfile lease = LeaseInForce.of(turn, host.id());
        SignsOfLife.Sign sign = SignsOfLife.sign(
                turn, host.id(), leases, Math.max(SignsOfLife.stillMillis(lease), lease.inFlightMillis()));
        if (sign != null && sign.datastore() != null) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "host",
                    Refusal.REJECT_HOST_RENEWS,
                    host.name(),
                    turn.name(sign.observer()),
                    turn.name(sign.datastore()),
                    String.valueOf(sign.agoMillis()));
        }
        if (sign != null) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "host",
                    Refusal.REJECT_HOST_ANSWERS,
                    host.name(),
                    turn.name(sign.observer()));
        }
        if (Grants.mayCarry(turn, host.id())) {
            return reject(Rejected.Code.NOT_NOW, "host", Refusal.REJECT_HOST_GRANTED, host.name());
        }
        DatastoreId unseen = null;
        for (VmId vm : turn.liveOn(host.id())) {
            unseen = SignsOfLife.unseen(turn, turn.liveHere(vm, host.id()), leases);
            if (unseen == null) {
                return null;
            }
        }
        return unseen == null
                ? null
                : reject(Rejected.Code.NOT_NOW, "host", Refusal.REJECT_HOST_UNSEEN, host.name(), turn.name(unseen));
    }
}
