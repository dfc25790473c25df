package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.ProofAttempt;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.settings.Brake;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Objects;

/**
 * Power-off and lock-out by force (safety argument, section 5). The only things in here that can hurt a living host, so
 * the list of conditions is long: the host is held for dead because there is no sign of it on any plane, its leases
 * have been seen unchanged for F or longer (or {@link SuddenSilence} is shown), no {@link Homecoming} is awaited,
 * something is to be recovered, HA acts, and the brake is off; for power-off besides, its BMC says that the power is
 * on. Both are sought side by side. {@link CephLockOutTiming} names two more cases for a lock-out.
 */
public final class PowerFencing {
    private static final long AGAIN_NANOS = 6_000_000_000L;

    private PowerFencing() {}

    public static void consider(StepDraft turn, HostId host, LeaseView leases) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null) {
            return;
        }
        boolean dead = suspicion.verdict() == Verdict.DEAD;
        boolean silent =
                leases.stale(LeaseInForce.of(turn, host).lossMillis()) || SuddenSilence.shown(turn, host, leases);
        boolean noSign = dead && silent;
        boolean onCeph = dead
                ? CephLockOutTiming.silentAlone(turn, host, leases)
                : CephLockOutTiming.answersWithoutLease(turn, host, leases);
        if (!(noSign || onCeph)
                || turn.haPaused()
                || !somethingToRecover(turn, host)
                || Homecoming.awaits(turn, host)) {
            return;
        }
        boolean powerOff = noSign && powerOffDue(turn, host, suspicion);
        List<Datastore> lockOuts = StorageFencing.due(turn, host, suspicion).stream()
                // What Ceph shows says nothing of a SAN, where one dead path stops a healthy host for seconds.
                .filter(datastore -> !datastore.reserved() || silent)
                .toList();
        if (!powerOff && lockOuts.isEmpty()) {
            return;
        }
        int failing = failingTogether(turn);
        if (braked(turn, failing)) {
            hold(turn, host, failing);
            return;
        }
        if (powerOff) {
            powerOff(turn, host, suspicion);
        }
        lockOuts.forEach(datastore -> StorageFencing.send(turn, host, datastore, leases));
    }

    private static boolean powerOffDue(StepDraft turn, HostId host, Suspicion suspicion) {
        PowerLadder power = suspicion.power();
        boolean saysOn = power.last() == PowerState.ON && power.answeredNanos() > suspicion.sinceNanos();
        Bmc bmc = turn.host(host).bmc();
        long again = bmc != null && power.offCommand() != null ? bmc.answerLostNanos() : AGAIN_NANOS;
        boolean sentLately = power.offSentNanos() != 0 && turn.nanos() - power.offSentNanos() < again;
        return bmc != null && saysOn && !sentLately && !SignsOfLife.distrusted(turn, host);
    }

    private static void powerOff(StepDraft turn, HostId host, Suspicion suspicion) {
        Bmc bmc = Objects.requireNonNull(turn.host(host).bmc());
        PowerLadder power = suspicion.power();
        OperationId operation = turn.nextOperation();
        turn.put(host, suspicion.withPower(power.switchOff(operation, turn.nanos())));
        turn.commands.add(new Command.PowerOff(operation, host, bmc));
        FailoverStory.rung(
                turn,
                host,
                ProofAttempt.Kind.POWER_OFF_COMMAND,
                ProofAttempt.Outcome.ASKED,
                Message.RUNG_POWER_OFF_COMMANDED);
    }

    private static boolean somethingToRecover(StepDraft turn, HostId host) {
        for (VmId vm : turn.liveOn(host)) {
            if (turn.recoveries.containsKey(vm)) {
                return true;
            }
        }
        return GuestFences.awaited(turn, host);
    }

    private static void hold(StepDraft turn, HostId host, int failing) {
        Brake brake = turn.settings().brake();
        String cluster = turn.cluster().id().value();
        if (!turn.alarms().containsKey(Message.ALARM_BRAKE.name() + "/" + cluster)) {
            turn.tell(
                    Message.BRAKE_ON,
                    About.CLUSTER,
                    String.valueOf(failing),
                    String.valueOf(turn.facts().size()),
                    String.valueOf(brake.windowMillis() / 1000));
        }
        turn.raise(Message.ALARM_BRAKE, cluster, List.of());
        FailoverStory.rung(
                turn,
                host,
                ProofAttempt.Kind.POWER_OFF_COMMAND,
                ProofAttempt.Outcome.NOT_POSSIBLE,
                Message.RUNG_POWER_OFF_BRAKED,
                String.valueOf(failing));
    }

    /** Hosts whose failure began within the brake's window before now. */
    private static int failingTogether(StepDraft turn) {
        long windowNanos = 1_000_000L * turn.settings().brake().windowMillis();
        int result = silentInGrace(turn);
        for (HostId id : turn.suspects) {
            HostHealth health = turn.health(id);
            Suspicion suspicion = health.suspicion();
            if (suspicion != null
                    && turn.nanos() - suspicion.sinceNanos() <= windowNanos
                    && health.silentLong(turn.nanos(), turn.settings().silenceNanos())) {
                result++;
            }
        }
        return result;
    }

    /**
     * Hosts of a large cluster that are overdue, and do not count as silent yet because their suspicion was put off.
     * Whoever asks how many hosts have failed together must count them.
     */
    public static int silentInGrace(StepDraft turn) {
        if (turn.hosts().size() <= Cluster.CROWD) {
            return 0;
        }
        long silenceNanos = turn.settings().silenceNanos();
        int result = 0;
        for (HostHealth host : turn.health.values()) {
            boolean putOff = host.heardNanos() != 0 && host.graceUntilNanos() > host.heardNanos();
            boolean overdue = turn.nanos() - host.heardNanos()
                    > 1_000_000L * turn.settings().reportIntervalMillis();
            result += putOff && overdue && !host.silentLong(turn.nanos(), silenceNanos) ? 1 : 0;
        }
        return result;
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
        if (turn.alarms().containsKey(Message.ALARM_BRAKE.name() + "/" + cluster)
                && !braked(turn, failingTogether(turn))) {
            turn.clear(Message.ALARM_BRAKE, cluster);
        }
    }
}
