package io.holdfast.core.decision.readiness;

import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.IsolationProofs;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.recovery.Waiting;
import java.util.Collection;
import java.util.TreeMap;

/**
 * What would follow if a host failed now: which proofs (safety argument, section 3) could be had of it, and where its
 * VMs would go. Without a proof or a place no VM comes back.
 */
final class FailureAhead {
    /** The manager asks each BMC at least every two minutes; an older answer says nothing of now. */
    private static final long ANSWER_COUNTS_MILLIS = 150_000;

    private final StepDraft turn;
    private final ManagerFacts facts;
    private final Host host;
    private final LeaseView seen;
    private final Plan plan;

    FailureAhead(StepDraft turn, ManagerFacts facts, Host host, Plan found) {
        this.turn = turn;
        this.facts = facts;
        this.host = host;
        this.seen = LeaseView.of(turn, host.id());

        TreeMap<VmId, Waiting> refused = new TreeMap<>(found.refused());
        refused.replaceAll((vm, why) -> RestartPlanning.whyNotStarted(turn, vm, why));
        this.plan = new Plan(found.placed(), refused, found.givenUp());
    }

    /** Where those of its VMs would go that HA starts again. */
    Plan places() {
        return plan;
    }

    /** The only manager would be gone with it. */
    boolean takesTheManager() {
        return facts.pair() == null && facts.nodes().contains(host.id());
    }

    /** Its BMC has answered of late, said what is true, and would be believed. */
    boolean byBmc() {
        ManagerFacts.PowerAnswer power = facts.of(host.id()).power();
        return host.bmc() != null
                && power != null
                && isFresh(power)
                && power.state() == PowerState.ON
                && !SignsOfLife.distrusted(turn, host.id());
    }

    boolean isFresh(ManagerFacts.PowerAnswer power) {
        return turn.wall() - power.atWallMillis() <= ANSWER_COUNTS_MILLIS;
    }

    /** Its leases on all of these datastores would be seen to expire, and that would count or lead to a lock-out. */
    boolean byLease(Collection<DatastoreId> datastores) {
        boolean counts = IsolationProofs.watchdogCounts(turn, host.id())
                || turn.settings().acceptLeaseWithoutWatchdog();
        return !datastores.isEmpty()
                && datastores.stream().allMatch(id -> (counts || isCeph(id)) && expiryWouldCount(id));
    }

    /** Ceph's blocklist needs no watchdog. */
    private boolean isCeph(DatastoreId id) {
        Datastore datastore = turn.datastores().get(id);
        return datastore != null && Datastore.CEPH_DRIVER.equals(datastore.lockOutDriver());
    }

    private boolean expiryWouldCount(DatastoreId id) {
        Datastore datastore = turn.datastores().get(id);
        boolean lockOutFails = facts.of(host.id()).noLockOut().contains(id);
        boolean proves =
                datastore != null && (datastore.expiryProves() || (datastore.lockOutDriver() != null && !lockOutFails));
        return proves && isHeld(id) && isReadByOthers(id);
    }

    boolean isHeld(DatastoreId datastore) {
        LeaseStatus own = turn.health(host.id()).lease(datastore);
        return own != null && own.renews();
    }

    boolean isReadByOthers(DatastoreId datastore) {
        int lossMillis = turn.settings().lease().lossMillis();
        return seen.newest().stream()
                .anyMatch(each -> !each.observer().equals(host.id())
                        && each.observation().datastore().equals(datastore)
                        && each.observation().unchangedMillis() < lossMillis);
    }

    /** Something could prove that a run of this VM has ended. */
    boolean provable(Vm vm) {
        return byBmc() || byLease(vm.writableDatastores());
    }
}
