package io.holdfast.core;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.GuestHeartbeat;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LinkTrouble;
import io.holdfast.core.health.LunPath;
import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.Space;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.volumes.LateWrites;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A host with an agent that keeps its side of the argument: lease, self-fence, watchdog, memory of ended runs. One
 * datastore, and a second one that can die.
 */
final class FakeHost {
    static final DatastoreId STORE = new DatastoreId("store");
    static final DatastoreId SECOND = new DatastoreId("second");

    /** Shorter than any machine's: its former lease has stood still for two renewals when it is back. */
    private static final long BOOT_NANOS = 2_100_000_000L;

    final HostId id;
    boolean power = true;
    boolean agent = true;
    boolean managementCut;
    boolean storageCut;
    /** Peers reach it in spite of {@link #managementCut}. */
    boolean peersReach;

    /** Its lease on {@link #SECOND} goes with the one on {@link #STORE} until that datastore is lost. */
    boolean usesSecond;

    long secondLostNanos = Long.MAX_VALUE;
    /** Its keeper tells of no pause on {@link #SECOND}. */
    boolean secondNeverPauses;

    boolean secondHeld = true;
    /** Cores busy besides one for each VM. */
    double otherLoad;

    boolean uplinkDown;
    /** It reports no business uplink. */
    boolean noUplink;
    /** Of the business uplink, when it is a bond. */
    int uplinkMembers;

    /** Its keeper takes grants and parks, and its agent tells when it has read the slots. */
    boolean twoLegs;

    /** Its keeper is an older one all the same. */
    boolean olderKeeper;

    /** Its slot marks parked runs, and it takes their wakes from its mailbox. */
    boolean wakesByMail;

    /** It tells by which leases it guards a run, and gives them back. */
    boolean releasesLeases;

    final Map<VmId, List<DatastoreId>> leased = new HashMap<>();

    boolean neverRenewed;
    List<LeaseStatus> otherLeases = List.of();
    boolean full;
    boolean unboundedWrites;
    /** It has the permit to park all the same. */
    /** Its slot says that its guests are dead, and have only retained writes left. */
    boolean marksKilled;

    boolean retainsWrites;
    /** The same for {@link #SECOND} alone. */
    boolean unboundedOnSecond;

    boolean seeksStrangers;
    /** Its runs hang in the kernel: they can't be parked or killed. */
    boolean stuck;
    /** It renews its lease, but its reads of the slots hang. */
    boolean readsHang;

    final TreeSet<VmId> parked = new TreeSet<>();
    int watchdogMillis = 6000;
    private long grantedNanos;
    long grantEpoch;
    long clockNanos;
    long lookedNanos;
    long pauseEndedNanos;

    boolean storageSlow;
    boolean noCarrier;
    LateWrites lateWrites = LateWrites.UNKNOWN;
    boolean forgedMail;
    /** Of the business uplink, and of the management network's. */
    LinkTrouble trouble = LinkTrouble.NONE;

    LinkTrouble managementTrouble = LinkTrouble.NONE;
    Space space = Space.UNKNOWN;
    Space spaceOnSecond = Space.UNKNOWN;
    List<LunPath> paths = List.of();
    long pathPauseMillis;
    final Map<VmId, GuestHeartbeat> heartbeats = new HashMap<>();
    long memoryBytes = 32L << 30;
    /** What it tells of the runs that it hands over. */
    @Nullable
    MemoryCopy copy;
    /** VMs whose grace runs. */
    final TreeSet<VmId> stopping = new TreeSet<>();

    boolean watchdogArmed = true;
    LeaseProfile lease = LeaseProfile.STANDARD;
    PowerState bmcLies = PowerState.ON;
    boolean bmcDead;
    boolean bmcLying;
    boolean connected;
    int boot = 1;
    int agentStart = 1;
    String machine;
    final String address;
    long generation = 1;
    long sequence;
    boolean held = true;
    /** The storage refuses this host; a new generation that it has begun cannot be written, but it is reported. */
    boolean lockedOut;

    /** What its slot says of VMs since it died; null: what is true. */
    private @Nullable List<SlotVm> leftInSlot;

    private boolean newGenerationTold;
    private @Nullable OperationId lastStorageOperation;
    long renewedNanos;
    long reportSequence;
    long bootedNanos;
    long highestEpoch;
    long highestCommit;
    /** Its agent is of a version that knows no numbers of commits. */
    boolean forgetsCommits;

    final TreeMap<VmId, Long> running = new TreeMap<>();
    /** VMs of which a disk answers with errors here: QEMU pauses the guest. */
    final TreeSet<VmId> failingDisks = new TreeSet<>();

    /** What it says of those. */
    VmState ofFailingDisks = VmState.IO_ERROR;
    /** Runs of {@link #running} that work on disks and have no guest. */
    final TreeSet<VmId> working = new TreeSet<>();
    /** VMs whose guest somebody has paused here. */
    final TreeSet<VmId> paused = new TreeSet<>();
    /**
     * Runs of {@link #running} that were accepted from another host and may not run yet, and those of them whose memory
     * is complete.
     */
    final TreeSet<VmId> incoming = new TreeSet<>();

    final TreeSet<VmId> complete = new TreeSet<>();
    /**
     * Runs of {@link #running} that are being handed over, by their target run; those whose guest is paused for that
     * write nothing.
     */
    final TreeMap<VmId, Long> migrating = new TreeMap<>();

    final TreeSet<VmId> pausedForHandOver = new TreeSet<>();
    final Map<VmId, Long> cancelledTargets = new HashMap<>();
    /** Ended runs not acknowledged yet, and the highest run ever ended here: on the host's disk. */
    final TreeMap<VmId, VmStatus> ended = new TreeMap<>();

    final Map<VmId, Long> highestEnded = new HashMap<>();
    final Map<String, Event.CommandResult> answered = new HashMap<>();
    final TreeMap<HostId, Seen> seen = new TreeMap<>();
    final TreeMap<HostId, Seen> seenOnSecond = new TreeMap<>();

    /** What it saw in another host's slot at its latest read. It goes on reporting that when it can't read any more. */
    record Seen(
            long generation,
            long sequence,
            long firstNanos,
            long readNanos,
            boolean held,
            List<SlotVm> vms,
            boolean businessFault) {}

    /** The ownership records on the storage. */
    private final Map<VmId, Owner> owners;

    /** Who may run a VM, as its record says, and its last run that was started afresh. */
    record Owner(long run, HostId host, long started) {}

    FakeHost(HostId id, Map<VmId, Owner> owners) {
        this.id = id;
        this.owners = owners;
        machine = "machine of " + id;
        address = "10.77.1." + (10 + Integer.parseInt(id.value().substring("host".length())));
    }

    /** A manager says in which epoch it leads, and which commit is its latest. */
    void heard(long epoch, long commit) {
        if (epoch >= highestEpoch) {
            highestCommit = forgetsCommits ? 0 : epoch > highestEpoch ? commit : Math.max(highestCommit, commit);
            highestEpoch = epoch;
        }
    }

    String bootId() {
        return id.value() + "-boot" + boot;
    }

    boolean runs(VmId vm) {
        return power
                && running.containsKey(vm)
                && !incoming.contains(vm)
                && !working.contains(vm)
                && !parked.contains(vm);
    }

    /** VMs whose guest can write from here. */
    boolean writes(VmId vm) {
        return running.containsKey(vm)
                && !incoming.contains(vm)
                && !pausedForHandOver.contains(vm)
                && !parked.contains(vm);
    }

    Hello hello() {
        return new Hello(bootId(), agentStart, "test", highestEpoch, 8, memoryBytes, "TCG", machine, address)
                .withHighestCommit(highestCommit);
    }

    /** Renewal of the lease, every r. */
    void renew(long nanos) {
        if (power && agent && !storageCut && lockedOut && !held && !newGenerationTold) {
            generation++;
            newGenerationTold = true;
        }
        if (!power || !agent || storageCut || full || lockedOut || nanos < bootedNanos) {
            return;
        }
        if (!held && stuck && !running.isEmpty()) {
            return;
        }
        if (newGenerationTold) {
            held = true;
            newGenerationTold = false;
        }
        if (!held) {
            generation++;
            held = true;
        }
        sequence++;
        leftInSlot = null;
        if (nanos - renewedNanos >= lease.pausedMillis() * World.MILLI && renewedNanos > bootedNanos) {
            pauseEndedNanos = nanos;
        }
        renewedNanos = nanos;
    }

    void granted(Command.Grant grant, long nanos) {
        if (grant.epoch() < highestEpoch) {
            return;
        }
        if (grant.givenNanos() != LeaderInstant.NO_CLOCK) {
            grantEpoch = grant.epoch();
            clockNanos = nanos;
        }
        guard(nanos);
        if (held && parked.isEmpty()) {
            retainsWrites = grant.mayRetain().getOrDefault(STORE, retainsWrites);
        }
        if (held
                && grant.bootId().equals(bootId())
                && grant.leases().contains(new LeaseGeneration(STORE, generation))) {
            grantedNanos =
                    grant.reportSentNanos() + World.MILLI * grant.graceMillis().getOrDefault(STORE, 0);
        }
    }

    void wake(Command.WakeVm wake, long nanos) {
        wake(wake.vm(), wake.run(), wake.generations(), nanos);
    }

    private void wake(VmId vm, long run, List<LeaseGeneration> generations, long nanos) {
        if (holds(generations, nanos)
                && running.getOrDefault(vm, -1L) == run
                && hasItsLeases(vm)
                && parked.remove(vm)
                && lastStarted(vm) > run) {
            end(vm, EndCause.SELF_FENCED);
        }
    }

    private boolean hasItsLeases(VmId vm) {
        return secondHeld || !leased.getOrDefault(vm, List.of()).contains(SECOND);
    }

    void release(Command.ReleaseLeases release) {
        if (power && agent && !managementCut && running.getOrDefault(release.vm(), -1L) == release.run()) {
            leased.put(
                    release.vm(),
                    release.disks().stream().map(Disk::datastore).distinct().toList());
        }
    }

    void mail(Command.Mail letter, long nanos) {
        if (letter instanceof Command.Mail.StopVm stop && running.getOrDefault(stop.vm(), 0L) == stop.run()) {
            end(stop.vm(), EndCause.COMMANDED);
        } else if (letter instanceof Command.Mail.WakeVms wake && wakesByMail) {
            wake.runs().forEach(run -> wake(run.vm(), run.run(), run.generations(), nanos));
        }
    }

    /** A lease that only grants carry lets nothing begin. */
    private boolean holds(List<LeaseGeneration> generations, long nanos) {
        return held
                && nanos - renewedNanos < lease.lossMillis() * World.MILLI
                && generations.stream().allMatch(named -> named.generation() == generation);
    }

    /** Until its next read, what it has seen counts as little as the word of an observer without a lease. */
    void outdateReads() {
        seen.replaceAll((_, slot) -> new Seen(
                slot.generation, slot.sequence, slot.firstNanos, slot.readNanos, false, slot.vms, slot.businessFault));
    }

    /** Reading of the others' leases, every r/2. */
    void look(long nanos, Iterable<FakeHost> others) {
        if (!power || !agent || storageCut || lockedOut || readsHang) {
            return;
        }
        lookedNanos = nanos;
        for (FakeHost other : others) {
            if (other != this) {
                Seen before = seen.get(other.id);
                boolean same =
                        before != null && before.generation == other.generation && before.sequence == other.sequence;
                seen.put(
                        other.id,
                        new Seen(
                                other.generation,
                                other.sequence,
                                same ? before.firstNanos : nanos,
                                nanos,
                                held,
                                other.slotVms(),
                                other.uplinkDown));
            }
        }
        if (usesSecond && nanos < secondLostNanos) {
            seenOnSecond.putAll(seen);
        }
    }

    /** Its slot lists the present runs until it is renewed again. */
    void cutStorage() {
        leftInSlot = slotVms();
        storageCut = true;
    }

    private List<SlotVm> slotVms() {
        if (leftInSlot != null) {
            return leftInSlot;
        }
        List<SlotVm> result = new ArrayList<>();
        running.forEach((vm, run) ->
                result.add(new SlotVm(vm, run, false, false, wakesByMail && parked.contains(vm), marksKilled)));
        ended.values()
                .forEach(status -> result.add(
                        new SlotVm(status.vm(), status.run(), true, status.endCause() == EndCause.MIGRATED)));
        return result;
    }

    /** Self-fence at F, watchdog at F + K + W. */
    void guard(long nanos) {
        long lossNanos = lease.lossMillis() * World.MILLI;
        long resetNanos = lossNanos + lease.watchdogMillis() * World.MILLI;
        secondHeld = nanos - Math.min(renewedNanos, secondLostNanos) < lossNanos;
        long ageNanos = nanos - Math.max(renewedNanos, grantedNanos);
        if (!power || ageNanos < lossNanos) {
            return;
        }
        if (agent && held) {
            held = false;
            for (VmId vm : List.copyOf(running.keySet())) {
                if (twoLegs
                        && !olderKeeper
                        && (!unboundedWrites || retainsWrites)
                        && !stuck
                        && !incoming.contains(vm)) {
                    parked.add(vm);
                } else {
                    end(vm, EndCause.SELF_FENCED);
                }
            }
        }
        if ((!agent || stuck) && watchdogArmed && !running.isEmpty() && ageNanos >= resetNanos) {
            reboot(nanos);
        }
    }

    void end(VmId vm, EndCause cause) {
        Long run = stuck ? null : running.remove(vm);
        if (run != null) {
            String detail = cause == EndCause.MIGRATED ? "handed over as run " + migrating.get(vm) : "";
            forget(vm);
            ended.put(vm, new VmStatus(vm, run, VmState.ENDED, cause, detail));
            highestEnded.merge(vm, run, Math::max);
        }
    }

    private void forget(VmId vm) {
        heartbeats.remove(vm);
        parked.remove(vm);
        stopping.remove(vm);
        working.remove(vm);
        incoming.remove(vm);
        complete.remove(vm);
        migrating.remove(vm);
        pausedForHandOver.remove(vm);
    }

    void powerOff() {
        power = false;
        connected = false;
        lose();
    }

    private void lose() {
        leftInSlot = slotVms();
        List.copyOf(running.keySet()).forEach(this::forget);
        running.clear();
    }

    void powerOn(long nanos) {
        if (!power) {
            power = true;
            reboot(nanos);
        }
    }

    void reboot(long nanos) {
        lose();
        boot++;
        agentStart = 1;
        agent = true;
        connected = false;
        held = false;
        stuck = false;
        grantedNanos = 0;
        pauseEndedNanos = 0;
        renewedNanos = nanos - 100_000_000_000L;
        bootedNanos = nanos + BOOT_NANOS;
        seen.clear();
        seenOnSecond.clear();
    }

    /** The storage carries out what it is told in the order of operations, and refuses what is older. */
    boolean obeys(OperationId operation) {
        boolean newer = lastStorageOperation == null || operation.compareTo(lastStorageOperation) >= 0;
        lastStorageOperation = newer ? operation : lastStorageOperation;
        return newer;
    }

    Report report(long nanos) {
        return new FakeReports(this).report(nanos);
    }

    /** Accepts a run from another host as it would accept a start. */
    Event.CommandResult prepare(Now now, Command.PrepareIncoming command) {
        boolean already = command.run() == running.getOrDefault(command.vm().id(), -1L);
        long started = lastStarted(command.vm().id());
        Event.CommandResult result = start(
                now,
                new Command.StartVm(
                        command.operation(), command.epoch(), id, command.vm(), command.run(), command.generations()));
        if (result.outcome() == Event.Outcome.DONE && !already) {
            incoming.add(command.vm().id());
            owners.put(command.vm().id(), new Owner(command.run(), id, started));
        } else if (result.nothingRunning()) {
            highestEnded.merge(command.vm().id(), command.run(), Math::max);
        }
        return result;
    }

    /** Begins to hand a run over; null: it does, the answer comes later. */
    Event.@Nullable CommandResult migrate(Now now, Command.MigrateVm command) {
        Event.CommandResult before = answered.get(command.operation().toString());
        if (before != null) {
            return new Event.CommandResult(
                    now, id, before.operation(), before.outcome(), before.message(), before.nothingRunning());
        }
        VmId vm = command.vm();
        boolean refused = !holds(command.generations(), now.monotonicNanos())
                || running.getOrDefault(vm, -1L) != command.run()
                || !hasItsLeases(vm)
                || incoming.contains(vm)
                || command.targetRun() <= cancelledTargets.getOrDefault(vm, 0L);
        if (refused) {
            return new Event.CommandResult(now, id, command.operation(), Event.Outcome.REFUSED, "refused", false);
        }
        migrating.put(vm, command.targetRun());
        return null;
    }

    /** Lets a guest run whose memory has come completely. */
    Event.CommandResult resume(Now now, Command.ResumeVm command) {
        VmId vm = command.vm();
        boolean here = running.getOrDefault(vm, -1L) == command.run();
        boolean refused = !holds(command.generations(), now.monotonicNanos())
                || (twoLegs && storageCut)
                || !here
                || (incoming.contains(vm) && !complete.contains(vm));
        if (!refused) {
            incoming.remove(vm);
            complete.remove(vm);
        }
        return new Event.CommandResult(
                now,
                id,
                command.operation(),
                refused ? Event.Outcome.REFUSED : Event.Outcome.DONE,
                refused ? "refused" : "",
                !here);
    }

    /** Obeys a start as the contract says; the answer to the same operation is the same. */
    Event.CommandResult start(Now now, Command.StartVm command) {
        Event.CommandResult first = answered.computeIfAbsent(command.operation().toString(), _ -> decide(now, command));
        return new Event.CommandResult(
                now, id, first.operation(), first.outcome(), first.message(), first.nothingRunning());
    }

    private Event.CommandResult decide(Now now, Command.StartVm command) {
        VmId vm = command.vm().id();
        if (command.run() == running.getOrDefault(vm, -1L)) {
            return new Event.CommandResult(now, id, command.operation(), Event.Outcome.DONE, "", false);
        }
        boolean refused = !holds(command.generations(), now.monotonicNanos())
                || highestEnded.getOrDefault(vm, 0L) >= command.run()
                || running.containsKey(vm)
                || ownedByAnother(vm, command.run());
        if (refused) {
            return new Event.CommandResult(now, id, command.operation(), Event.Outcome.REFUSED, "refused", true);
        }
        owners.put(vm, new Owner(command.run(), id, command.run()));
        running.put(vm, command.run());
        leased.put(
                vm,
                command.generations().stream().map(LeaseGeneration::datastore).toList());
        if (!command.work().isEmpty()) {
            working.add(vm);
        }
        return new Event.CommandResult(now, id, command.operation(), Event.Outcome.DONE, "", false);
    }

    private long lastStarted(VmId vm) {
        return owners.get(vm) instanceof Owner owner ? owner.started() : 0;
    }

    private boolean ownedByAnother(VmId vm, long run) {
        Owner owner = owners.get(vm);
        return owner != null
                && (owner.run() > run || (owner.run() == run && !owner.host().equals(id)));
    }
}
