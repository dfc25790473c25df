package io.holdfast.agent.rule;

import static java.util.Objects.requireNonNull;

/**
 * What one host may believe of its own lease on one datastore (safety argument, section 4). A value: every event gives
 * the next one. All instants are nanoseconds of one clock that counts suspend (CLOCK_BOOTTIME).
 *
 * <p>The problem: the host must know, without asking anybody, that no observer can have seen its slot unchanged for E
 * while a VM of it still writes. The insight: an acknowledged renewal began before it reached the disk, so counting the
 * age from its <em>start</em> makes the host's count run ahead of every observer's. Counting from the acknowledgement,
 * or letting a late acknowledgement revive a lost lease, would break that.
 *
 * <p>A lease has two legs, and holds while one of them is younger than F. The storage leg counts from the start of the
 * last acknowledged renewal. The manager leg counts from the instant at which the host sent the latest report that the
 * leader answered with a grant: that was before the grant was given. Either leg keeps runs alive. Whatever begins
 * something on the datastore needs {@link #storageHeld}.
 *
 * <pre>
 * NONE      begin                                    -> BEGINNING
 * BEGINNING acknowledged, age below F                -> HELD, without a manager leg
 * BEGINNING acknowledged, age F or more              -> LOST
 * HELD      acknowledged while a leg is below F      -> HELD with the later start
 * HELD      granted while a leg is below F           -> HELD with the later grant
 * HELD      any event when both legs are F or more   -> LOST
 * HELD      own slot shows a later generation        -> LOST
 * LOST      acknowledged                             -> LOST (never revived)
 * not HELD  granted                                  -> unchanged (a grant begins and revives nothing)
 * LOST      begin, generation higher, no writer left -> BEGINNING
 * </pre>
 *
 * @param generation 0 in phase NONE, else positive and growing with each beginning
 * @param lastStartNanos start of the last acknowledged renewal; meaningless before the first one
 * @param grantedNanos when the report behind the latest grant of this generation was sent, or {@link #NEVER}
 * @param pauses of the renewals, also across generations
 */
public record LeaseRule(
        LeaseTimes times, Phase phase, long generation, long lastStartNanos, long grantedNanos, Pauses pauses) {
    /** An instant before all others. */
    public static final long NEVER = Long.MIN_VALUE;

    /**
     * A pause is four renewal periods or more without an acknowledged renewal.
     *
     * @param acknowledgedNanos when the latest renewal was acknowledged, or {@link #NEVER}
     * @param endedNanos when the latest pause ended, or {@link #NEVER}
     */
    public record Pauses(long acknowledgedNanos, long endedNanos) {
        public static final Pauses NONE = new Pauses(NEVER, NEVER);

        Pauses acknowledged(LeaseTimes times, long nowNanos) {
            boolean paused = acknowledgedNanos != NEVER && nowNanos - acknowledgedNanos >= 4 * times.renewNanos();
            return new Pauses(nowNanos, paused ? nowNanos : endedNanos);
        }
    }

    /** See the transition table above. */
    public enum Phase {
        NONE,
        BEGINNING,
        HELD,
        LOST
    }

    /**
     * What the host owes now.
     *
     * @param kill every VM with a disk on this datastore must be parked, or killed and reaped
     * @param feedWatchdog as far as this datastore is concerned, the watchdog may be fed
     */
    public record Duty(boolean kill, boolean feedWatchdog) {}

    public LeaseRule {
        requireNonNull(times, "times is null");
        requireNonNull(phase, "phase is null");
    }

    /** Without a manager leg, and with no pause seen. */
    public LeaseRule(LeaseTimes times, Phase phase, long generation, long lastStartNanos) {
        this(times, phase, generation, lastStartNanos, NEVER, Pauses.NONE);
    }

    /** Nothing is held yet in this boot. */
    public static LeaseRule none(LeaseTimes times) {
        return new LeaseRule(times, Phase.NONE, 0, 0);
    }

    /**
     * After a restart of the keeper in the same boot, from its memory-backed record: kept only if a leg shows to be
     * younger than F.
     */
    public static LeaseRule restored(
            LeaseTimes times, long generation, long lastStartNanos, long grantedNanos, long nowNanos) {
        return new LeaseRule(
                        times, Phase.HELD, generation, lastStartNanos, grantedNanos, new Pauses(lastStartNanos, NEVER))
                .tick(nowNanos);
    }

    /** The same from a record without a grant. */
    public static LeaseRule restored(LeaseTimes times, long generation, long lastStartNanos, long nowNanos) {
        return restored(times, generation, lastStartNanos, NEVER, nowNanos);
    }

    /**
     * A VM process with a disk there may not be alive: its writes would be covered by no lease until the first
     * acknowledgement. A parked run does not count.
     */
    public LeaseRule begin(long newGeneration, boolean vmsAlive) {
        if (vmsAlive) {
            throw new IllegalStateException("a new generation may begin only after every VM there has been reaped");
        }
        if (phase != Phase.NONE && phase != Phase.LOST) {
            throw new IllegalStateException("generation " + generation + " is not over, it is " + phase);
        }
        if (newGeneration <= generation) {
            throw new IllegalArgumentException("generation " + newGeneration + " is not above " + generation);
        }
        return new LeaseRule(times, Phase.BEGINNING, newGeneration, 0, NEVER, pauses);
    }

    /** A renewal of {@code ofGeneration} that was started at {@code startNanos} has been acknowledged. */
    public LeaseRule renewAcknowledged(long ofGeneration, long startNanos, long nowNanos) {
        LeaseRule current = tick(nowNanos);
        if (ofGeneration != generation || (current.phase != Phase.BEGINNING && current.phase != Phase.HELD)) {
            return current;
        }
        if (current.phase == Phase.HELD && startNanos <= lastStartNanos) {
            return current;
        }
        return new LeaseRule(
                        times, Phase.HELD, generation, startNanos, grantedNanos, pauses.acknowledged(times, nowNanos))
                .tick(nowNanos);
    }

    /**
     * A grant for {@code ofGeneration} has reached this host at {@code nowNanos}. It answers the report that was sent
     * at {@code sentNanos}.
     */
    public LeaseRule granted(long ofGeneration, long sentNanos, long nowNanos) {
        LeaseRule current = tick(nowNanos);
        return sentNanos > nowNanos ? current : current.handedOver(ofGeneration, sentNanos);
    }

    /**
     * The same for a grant of which the agent has seen that it arrived while the lease held. The keeper hears of it a
     * moment later, and takes it before it looks at the clock.
     */
    public LeaseRule handedOver(long ofGeneration, long sentNanos) {
        return ofGeneration == generation && phase == Phase.HELD && sentNanos > grantedNanos
                ? new LeaseRule(times, Phase.HELD, generation, lastStartNanos, sentNanos, pauses)
                : this;
    }

    /**
     * The host has read its own slot. A later generation there tells the manager that every VM of this generation has
     * ended, so the host must make that true.
     */
    public LeaseRule slotRead(long slotGeneration) {
        return phase == Phase.HELD && slotGeneration > generation ? lost() : this;
    }

    public LeaseRule tick(long nowNanos) {
        return phase == Phase.HELD && nowNanos >= lossNanos() ? lost() : this;
    }

    private LeaseRule lost() {
        return new LeaseRule(times, Phase.LOST, generation, lastStartNanos, grantedNanos, pauses);
    }

    /** VMs may go on running on this datastore: one of the legs holds. */
    public boolean held(long nowNanos) {
        return tick(nowNanos).phase == Phase.HELD;
    }

    /** The storage leg holds. It may lapse and come back within one generation, while grants carry the lease. */
    public boolean storageHeld(long nowNanos) {
        return phase == Phase.HELD && nowNanos - lastStartNanos < times.lossNanos();
    }

    /** Time since the end of the latest pause of the renewals; -1 when none has ended. */
    public long sincePauseNanos(long nowNanos) {
        return pauses.endedNanos() == NEVER ? -1 : nowNanos - pauses.endedNanos();
    }

    /** Time since the start of the last acknowledged renewal; -1 when there was none in this generation. */
    public long ageNanos(long nowNanos) {
        return phase == Phase.NONE || phase == Phase.BEGINNING ? -1 : nowNanos - lastStartNanos;
    }

    /** When this lease is lost unless a renewal or a grant comes before; Long.MAX_VALUE when nothing is held. */
    public long lossNanos() {
        return phase == Phase.HELD ? Math.max(lastStartNanos, grantedNanos) + times.lossNanos() : Long.MAX_VALUE;
    }

    public Duty duty(boolean vmsAlive, long nowNanos) {
        boolean held = held(nowNanos);
        return new Duty(vmsAlive && !held, held || !vmsAlive);
    }
}
