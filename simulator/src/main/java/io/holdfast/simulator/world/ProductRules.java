package io.holdfast.simulator.world;

import io.holdfast.agent.rule.LeaseRule;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.rule.ObserverRule;
import io.holdfast.agent.rule.TwoHostRule;
import io.holdfast.agent.rule.WitnessRule;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseView;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.Core;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.protocol.site.Reliance;
import io.holdfast.protocol.site.Standing;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The product's rules as the simulator calls them. Everything here is a plain call of the real class; the tests replace
 * single methods to show that the simulator finds a broken rule.
 */
public class ProductRules {
    /** The product's rules. */
    public static final ProductRules REAL = new ProductRules();

    protected ProductRules() {}

    /** The decider. */
    public Step step(State state, Event event) {
        return Core.step(state, event);
    }

    /** Whether a machine that says Hello under a host's name is that host. */
    public boolean admits(State state, Now now, HostId host, Hello hello) {
        return Core.admits(state, now, host, hello);
    }

    /** Whether a standby has the proof that its primary's guests have stopped. */
    public boolean siteLeaseExpired(Reliance reliance, Standing atWitness, long witnessQuietMillis, long quietMillis) {
        return reliance.proves(atWitness, witnessQuietMillis, quietMillis);
    }

    public LeaseRule acknowledged(LeaseRule rule, long generation, long startNanos, long nowNanos) {
        return rule.renewAcknowledged(generation, startNanos, nowNanos);
    }

    public LeaseRule.Duty duty(LeaseRule rule, boolean vmsAlive, long nowNanos) {
        return rule.duty(vmsAlive, nowNanos);
    }

    /** After a restart of the agent in the same boot. */
    public LeaseRule restored(
            LeaseTimes times, long generation, long lastStartNanos, long grantedNanos, long nowNanos) {
        return LeaseRule.restored(times, generation, lastStartNanos, grantedNanos, nowNanos);
    }

    /** From when the manager leg counts. */
    public long grantCountsFrom(long reportSentNanos, long arrivedNanos) {
        return reportSentNanos;
    }

    /** By how much the manager leg outlasts F. */
    public int graceMillis(Command.Grant grant, DatastoreId datastore) {
        return grant.graceMillis().getOrDefault(datastore, 0);
    }

    /** The instant that an observer names as the start of its latest read. */
    public long readBegan(long readStartNanos, long nowNanos) {
        return readStartNanos;
    }

    /** Whether a lease keeper parks at all. */
    public boolean parks() {
        return true;
    }

    /** Whether a lease keeper parks a run that has a passthrough device. */
    public boolean parksDevices() {
        return false;
    }

    /** Whether a lease keeper parks a run that has a shared disk. */
    public boolean parksMembers() {
        return false;
    }

    /** Whether a start on Ceph blocklists this client of its images. */
    public boolean takesOver(VmId starting, VmId client) {
        return starting.equals(client);
    }

    public boolean mayPark(boolean writeUnderWay) {
        return !writeUnderWay;
    }

    /** The generations that a wake is compared with the present ones by. */
    public List<LeaseGeneration> wakesUnder(Command.WakeVm wake, List<LeaseGeneration> present) {
        return wake.generations();
    }

    public ObserverRule<SlotContent> observed(
            ObserverRule<SlotContent> rule, SlotContent content, long start, long end) {
        return rule.read(content, start, end);
    }

    /** The observer's own storage leg held. */
    public boolean observerHeld(LeaseRule rule, long nowNanos) {
        return rule.storageHeld(nowNanos);
    }

    /** Which of a Ceph's two hosts are to keep their OSDs down. */
    public Set<String> keptOut(TwoHostRule rule, List<TwoHostRule.Side> sides, boolean reached, long nowNanos) {
        return rule.keptOut(sides, reached, nowNanos);
    }

    /** May a command of this epoch be obeyed. */
    public boolean epochAccepted(long epoch, long highest) {
        return epoch >= highest;
    }

    public boolean generationAccepted(long asked, long present, boolean held) {
        return asked == present && held;
    }

    public boolean runAccepted(long run, long endedRun) {
        return run > endedRun;
    }

    /** @param own the ownership record shows this host */
    public boolean ownerAccepted(long run, long shown, boolean own) {
        return shown < run || (shown == run && own);
    }

    /** Whether the target of a live migration lets the guest run as soon as its memory is there. */
    public boolean targetRunsByItself() {
        return false;
    }

    /** Whether an agent says that a run was handed over only when it has seen so. */
    public boolean handOverMustBeCertain() {
        return true;
    }

    /** Whether a storage carries out orders about a host in the order of their operations only. */
    public boolean storageObeysInOrder() {
        return true;
    }

    /** What the manager is told of a BMC's answer. */
    public PowerState power(PowerState read) {
        return read;
    }

    /** What a manager reads when it starts or takes over. */
    public StoredState read(StoredState stored) {
        return stored;
    }

    /** How long a slot has been unchanged. */
    public long unchangedNanos(ObserverRule<SlotContent> rule, long nowNanos) {
        return rule.unchangedNanos();
    }

    /** How many agents report the slots of a healthy host; 0: all. */
    public int witnesses(int hosts) {
        return LeaseView.witnesses(hosts);
    }

    /** Whether agents may leave slots unread. An older manager does not let them. */
    public boolean witnessesSuffice() {
        return true;
    }

    /** What a report holds of a slot; null: nothing. */
    public @Nullable LeaseObservation reported(LeaseObservation seen, WitnessRule.Detail detail) {
        return switch (detail) {
            case NOTHING -> null;
            case WHOLE -> seen;
            case WITHOUT_RUNS ->
                new LeaseObservation(
                        seen.datastore(),
                        seen.host(),
                        seen.generation(),
                        seen.sequence(),
                        seen.unchangedMillis(),
                        seen.observerHeld(),
                        seen.management(),
                        seen.business(),
                        seen.mailboxAcknowledged(),
                        List.of(),
                        true);
        };
    }

    /** Whether commands wait for a commit that was acknowledged. */
    public boolean journalFirst() {
        return true;
    }

    /** Whether an operator is told "done" only after the commit. */
    public boolean acknowledgesAfterCommit() {
        return true;
    }

    /** Whether the leadership row is compared with the transaction's epoch. */
    public boolean rowChecked() {
        return true;
    }

    /** Whether ends of runs survive a restart of the agent. */
    public boolean endsRemembered() {
        return true;
    }

    /** Whether the epoch survives a restart of the agent. */
    public boolean epochRemembered() {
        return true;
    }

    /** Whether the lease keeper calls a run ended while the agent is away. */
    public boolean endedWithoutAgent(boolean processGone) {
        return processGone;
    }
}
