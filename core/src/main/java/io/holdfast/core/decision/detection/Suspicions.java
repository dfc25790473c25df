package io.holdfast.core.decision.detection;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/** When a host becomes suspect, and when it no longer is (safety argument, section 5: ask early, act on proof). */
public final class Suspicions {
    /**
     * A gap between two events longer than this means that this manager itself stood still: no host is to blame. The
     * shell ticks every 100 ms.
     */
    private static final long STALL_NANOS = 1_000_000_000L;

    private static final int FLAPS = 3;
    private static final long FLAP_WINDOW_NANOS = 3_600_000_000_000L;
    private static final long HOLD_NANOS = 2 * FLAP_WINDOW_NANOS;

    private Suspicions() {}

    /**
     * After a stall of this manager its queue holds reports that it has not read: every host gets the time to be heard
     * first.
     */
    public static void forgiveStall(StepDraft turn, long lastEventNanos) {
        if (lastEventNanos == 0 || turn.nanos() - lastEventNanos <= STALL_NANOS) {
            return;
        }
        for (HostHealth host : turn.health.values()) {
            turn.put(host.withGrace(Math.max(host.graceUntilNanos(), turn.nanos() + STALL_NANOS)));
        }
    }

    /**
     * Who has missed a report? Silence counts only as far as the manager has read. Else one that is short of processor
     * time would suspect living hosts, and the questions about them would keep it behind.
     */
    public static void tick(StepDraft turn, long readNanos) {
        long missedNanos = 1_500_000L * turn.settings().reportIntervalMillis();
        Lateness lateness = Lateness.of(turn, readNanos);
        lateness.forgive(turn);
        boolean held = false;
        for (HostHealth host : turn.health.values()) {
            held |= host.holdUntilNanos() != 0;
            boolean quiet = host.suspicion() == null
                    && readNanos > host.graceUntilNanos()
                    && readNanos - host.heardNanos() > missedNanos
                    && (host.hello() != null || turn.facts().containsKey(host.host()));
            if (quiet && host.heardNanos() != 0) {
                String millis = String.valueOf(turn.now.millisSince(host.heardNanos()));
                suspect(turn, host.host(), Message.SEEN_REPORT_MISSED, millis);
            } else if (quiet && !lateness.waitsFor(turn, host)) {
                suspect(turn, host.host(), Message.SEEN_NEVER_REPORTED);
            }
        }
        if (held) {
            endHolds(turn);
        }
    }

    private static void endHolds(StepDraft turn) {
        for (HostHealth host : turn.health.values()) {
            if (host.holdUntilNanos() != 0 && turn.nanos() > host.holdUntilNanos()) {
                liftHold(turn, host.host());
            }
        }
    }

    /** From now on questions are asked. This alone harms nobody and decides nothing. */
    public static void suspect(StepDraft turn, HostId host, Message cause, String... arguments) {
        if (turn.health(host).suspicion() != null) {
            return;
        }
        turn.put(host, Suspicion.begin(turn.nanos(), turn.wall(), cause, List.of(arguments)));
        turn.suspects = turn.suspects.plus(host);
        turn.planDue = true;
        FailoverStory.see(turn, host, Evidence.Plane.MANAGEMENT, cause, arguments);
    }

    /** The host reports again. */
    public static void clear(StepDraft turn, HostId host) {
        HostHealth health = turn.health(host);
        Suspicion suspicion = health.suspicion();
        if (suspicion == null) {
            return;
        }
        turn.suspects = turn.suspects.minus(host);
        turn.put(health.withSuspicion(null));
        turn.planDue = true;
        if (!turn.leading) {
            return;
        }
        for (Message alarm : List.of(
                Message.ALARM_HOST_DOWN, Message.ALARM_PARTITIONED, Message.ALARM_AGENT_DOWN, Message.ALARM_BMC)) {
            turn.clear(alarm, host.value());
        }
        HostVerdicts.clearManagerSide(turn);
        if (suspicion.announced()) {
            String millis = String.valueOf(turn.now.millisSince(suspicion.sinceNanos()));
            turn.tell(Message.HOST_BACK, About.of(host), turn.name(host), millis);
            if (suspicion.verdict() == Verdict.DEAD || suspicion.verdict() == Verdict.PARTITIONED) {
                // Silence that ended before any verdict (a busy machine), or an agent's restart, is no return of a
                // host; one that was announced is no sign of a fault.
                if (turn.host(host).admin() != AdminState.MAINTENANCE) {
                    countReturn(turn, host);
                }
                turn.cameBack = turn.cameBack.plus(host, turn.nanos());
            }
        }
    }

    /**
     * The new connection tells what the silence before it was: a restart of the agent alone, or a reboot that was
     * announced. Neither is a return of a host that failed.
     */
    public static void explain(StepDraft turn, HostId host, Verdict verdict) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion != null && suspicion.verdict() != null) {
            turn.put(host, suspicion.withVerdict(verdict));
        }
    }

    /** Hysteresis: a host that went and came back three times within an hour is the last choice for two hours. */
    private static void countReturn(StepDraft turn, HostId host) {
        HostHealth health = turn.health(host);
        PVector<Long> returns = health.returns().plus(turn.nanos());
        while (turn.nanos() - returns.get(0) > FLAP_WINDOW_NANOS) {
            returns = returns.minus(0);
        }
        if (returns.size() < FLAPS) {
            turn.put(health.withReturns(returns, health.holdUntilNanos()));
            return;
        }
        turn.put(health.withReturns(returns, turn.nanos() + HOLD_NANOS));
        turn.raise(Message.ALARM_FLAPPING, host.value(), List.of(turn.name(host)));
        turn.tell(Message.HOST_FLAPPING, About.of(host), turn.name(host), String.valueOf(returns.size()));
    }

    /** The host may take VMs again like any other. */
    public static void liftHold(StepDraft turn, HostId host) {
        HostHealth health = turn.health(host);
        turn.put(health.withReturns(TreePVector.empty(), 0));
        turn.cameBack = turn.cameBack.plus(host, turn.nanos());
        turn.planDue = true;
        if (turn.leading) {
            turn.clear(Message.ALARM_FLAPPING, host.value());
            turn.tell(Message.HOST_HOLD_LIFTED, About.of(host), turn.name(host));
        }
    }

    /** A new leader does not know when a hold began: it begins anew. */
    public static void restoreHolds(StepDraft turn) {
        for (Alarm alarm : turn.alarms().values()) {
            HostId host = new HostId(alarm.subject());
            if (alarm.message() == Message.ALARM_FLAPPING
                    && turn.hosts().containsKey(host)
                    && turn.health(host).holdUntilNanos() == 0) {
                turn.put(turn.health(host).withReturns(turn.health(host).returns(), turn.nanos() + HOLD_NANOS));
            }
        }
    }
}
