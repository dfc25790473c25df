package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.Gate;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.Patience;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.settings.Brake;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.DrillCopy;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Force against a silent host, for VMs that have passed the {@link Gate} (safety argument, section 5). It ends all
 * guests of the host, so the mildest proof that will come is waited for: expiry, then lock-out, then power-off. Only
 * where the wait spares nobody is the fastest one taken. Where no milder one will come, force waits until the patience
 * of every guest that it hits is over. An instance is for one host in one step.
 */
public final class PowerFencing {
    private static final long AGAIN_NANOS = 6_000_000_000L;
    private static final long HOUR_MILLIS = 3_600_000;

    /** An expiry that is so late has no observer who could tell of it. */
    private static final int OVERDUE_MILLIS = 5000;

    private final StepDraft turn;
    private final HostId host;
    private final LeaseView leases;
    private final Patience patience;
    private final Suspicion suspicion;
    private final boolean allowed;

    PowerFencing(StepDraft turn, HostId host, LeaseView leases, Patience patience) {
        this.turn = turn;
        this.host = host;
        this.leases = leases;
        this.patience = patience;
        suspicion = turn.suspicion(host);
        allowed = !turn.haPaused()
                && suspicion.verdict() != null
                && suspicion.verdict() != Verdict.MANAGER_SIDE
                && (!turn.liveOn(host).isEmpty() || GuestFences.awaited(turn, host))
                && patience.still();
    }

    /**
     * This VM waits for a proof, and force would bring one for each of its disks. No guest is risked for a replica or a
     * drill copy.
     */
    boolean reaches(Vm vm) {
        return allowed
                && (vm.onStandby() || DrillCopy.is(vm)
                        ? turn.guestsOn(host).stream().map(turn.vms()::get).allMatch(DrillCopy::is)
                        : (turn.recoveries.containsKey(vm.id()) || GuestFences.doomed(turn, vm.id())))
                && (maySwitchOff() || datastores(vm).allMatch(each -> expires(each) || each.lockOutDriver() != null));
    }

    /**
     * A lock-out that spares nobody also goes beside an expiry: it holds even where a watchdog is broken.
     *
     * @param unproven which of the VMs that have passed still lack a proof
     */
    void use(List<VmId> passed, Predicate<VmId> unproven) {
        if (!allowed) {
            return;
        }
        List<Datastore> needed = datastores(passed.stream().filter(unproven));
        boolean awaited = GuestFences.awaited(turn, host);
        boolean spares = !patience.switchedOffAtOnce() && !passed.containsAll(turn.guestsOn(host));
        boolean onlyWay = needed.stream().anyMatch(each -> !expires(each) && !locksOut(each))
                || (awaited && !IsolationProofs.watchdogCounts(turn, host));
        boolean faster = awaited || needed.stream().anyMatch(this::fasterByPower);
        if ((spares ? onlyWay && waitedFor(passed, _ -> true) : onlyWay || (faster && !patience.mayServeCeph()))
                && maySwitchOff()) {
            powerOff();
        }
        for (Datastore datastore : datastores(passed.stream())) {
            if (StorageFencing.due(turn, suspicion, datastore)
                    && (!spares || (!expires(datastore) && waitedFor(passed, vm -> hits(datastore, vm))))) {
                StorageFencing.send(turn, host, datastore, leases);
            }
        }
    }

    /** A hung host resets itself, and its lease expires as its wait ends, unless that lease has a grace. */
    private boolean fasterByPower(Datastore datastore) {
        return patience.switchedOffAtOnce()
                || (!locksOut(datastore) && (!patience.hangs() || Graces.millis(turn, host, datastore.id()) > 0));
    }

    private boolean waitedFor(List<VmId> passed, Predicate<Vm> hit) {
        return turn.guestsOn(host).stream()
                .filter(id -> !passed.contains(id))
                .map(turn::vm)
                .filter(hit)
                .allMatch(patience::over);
    }

    /** Ceph's blocklist holds for all of its pools. */
    private boolean hits(Datastore locked, Vm vm) {
        return datastores(vm)
                .anyMatch(each -> each.equals(locked) || (each.blocklistsAtStart() && locked.blocklistsAtStart()));
    }

    private List<Datastore> datastores(Stream<VmId> vms) {
        return vms.map(turn.vms()::get)
                .filter(this::reaches)
                .flatMap(this::datastores)
                .distinct()
                .toList();
    }

    private Stream<Datastore> datastores(Vm vm) {
        return vm.writableDatastores().stream().map(turn.datastores()::get).filter(Objects::nonNull);
    }

    /** An expiry is not overdue on a datastore that nobody reads: it may be about to come back. */
    private boolean expires(Datastore datastore) {
        long overdueMillis =
                LeaseInForce.of(turn, host).expiryMillis() + Graces.millis(turn, host, datastore.id()) + OVERDUE_MILLIS;
        return datastore.expirySuffices()
                && (IsolationProofs.watchdogCounts(turn, host)
                        || turn.settings().acceptLeaseWithoutWatchdog())
                && (turn.nanos() - turn.leases.grantedNanos(host) < 1_000_000 * overdueMillis
                        || !leases.stale((int) overdueMillis)
                        || leases.newest().stream()
                                .anyMatch(seen -> seen.observation().datastore().equals(datastore.id())
                                        && Grants.expired(turn, host, seen))
                        || !LeaseView.inSight(turn, host, datastore.id()));
    }

    /** A Ceph that can't lock out can't start the VM either, and the loss of one of its hosts would not help it. */
    private boolean locksOut(Datastore datastore) {
        return datastore.lockOutDriver() != null
                && (!StorageFencing.fails(turn, suspicion, datastore.id())
                        || (datastore.location() instanceof Datastore.Location.Ceph && patience.mayServeCeph()));
    }

    /** No peer gets an answer from the host, and a BMC that is believed says that its power is on. */
    private boolean maySwitchOff() {
        PowerLadder power = suspicion.power();
        return turn.host(host).bmc() != null
                && (suspicion.verdict() == Verdict.DEAD
                        || (patience.lives() && suspicion.peers().answered() == null))
                && power.last() == PowerState.ON
                && power.answeredNanos() > suspicion.sinceNanos()
                && !SignsOfLife.distrusted(turn, host)
                && !OnlyCopies.areOn(turn, host);
    }

    private void powerOff() {
        Bmc bmc = Objects.requireNonNull(turn.host(host).bmc());
        PowerLadder power = suspicion.power();
        long again = power.offCommand() != null ? bmc.answerLostNanos() : AGAIN_NANOS;
        if (power.offSentNanos() != 0 && turn.nanos() - power.offSentNanos() < again) {
            return;
        }
        int failing = failingTogether(turn);
        if (braked(turn, failing)) {
            hold(turn, host, failing);
            return;
        }
        if (turn.facts().get(host) instanceof HostFacts facts) {
            turn.put(facts.withPower(facts.power().fenced(turn.wall())));
        }
        OperationId operation = turn.nextOperation();
        turn.put(host, turn.suspicion(host).withPower(power.switchOff(operation, turn.nanos())));
        turn.commands.add(new Command.PowerOff(operation, host, bmc));
        FailoverStory.rung(turn, host, Message.RUNG_POWER_OFF_COMMANDED);
    }

    private static void hold(StepDraft turn, HostId host, int failing) {
        Brake brake = turn.settings().brake();
        String cluster = turn.cluster().id().value();
        if (!turn.alarmed(Message.ALARM_BRAKE, cluster)) {
            turn.tell(
                    Message.BRAKE_ON,
                    About.CLUSTER,
                    String.valueOf(failing),
                    String.valueOf(turn.facts().size()),
                    String.valueOf(brake.windowMillis() / 1000));
        }
        turn.raise(Message.ALARM_BRAKE, cluster, List.of());
        FailoverStory.rung(turn, host, Message.RUNG_POWER_OFF_BRAKED, String.valueOf(failing));
    }

    /** Hosts that were fenced within the last hour, and those that have just failed: at least the one that waits. */
    private static int failingTogether(StepDraft turn) {
        long windowNanos = 1_000_000L * turn.settings().brake().windowMillis();
        int fenced = 0;
        int failed = Patience.silentInGrace(turn);
        int waiting = 0;
        for (HostFacts facts : turn.facts().values()) {
            HostHealth health = turn.health(facts.host());
            if (facts.power().fencedMillis() != 0
                    && Math.abs(turn.wall() - facts.power().fencedMillis()) < HOUR_MILLIS) {
                fenced++;
            } else if (health.suspicion() instanceof Suspicion its
                    && health.silentLong(turn.nanos(), turn.settings().silenceNanos())) {
                failed += turn.nanos() - its.sinceNanos() <= windowNanos ? 1 : 0;
                waiting = turn.liveOn(facts.host()).isEmpty() ? waiting : 1;
            }
        }
        return fenced + Math.max(failed, waiting);
    }

    private static boolean braked(StepDraft turn, int failing) {
        Brake brake = turn.settings().brake();
        long windowNanos = 1_000_000L * brake.windowMillis();
        boolean released = turn.brakeReleasedNanos != 0 && turn.nanos() - turn.brakeReleasedNanos <= windowNanos;
        return !released
                && failing >= brake.minimumHosts()
                && 100L * failing > (long) brake.sharePercent() * turn.facts().size();
    }

    /** The alarm goes when nothing is held any more. */
    public static void tick(StepDraft turn) {
        String cluster = turn.cluster().id().value();
        if (turn.alarmed(Message.ALARM_BRAKE, cluster)
                && (!braked(turn, failingTogether(turn))
                        || turn.suspects.stream().allMatch(id -> turn.liveOn(id).isEmpty()))) {
            turn.clear(Message.ALARM_BRAKE, cluster);
        }
    }
}
