package io.holdfast.simulator.world;

import io.holdfast.agent.rule.LeaseRule;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.settings.LeaseProfile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The lease keeper of one host: renews the leases, parks or kills VMs without one, and feeds the watchdog. It needs no
 * agent.
 */
public final class SimKeeper extends Actor {
    private static final long MILLI = 1_000_000;
    /** After this silence of the agent, the keeper itself names the ends of runs. As in the shipped keeper. */
    private static final long AGENT_AWAY = 10_000 * MILLI;

    /** As in the shipped agent. */
    private static final long MEMBER_STALL = 45_000 * MILLI;

    private static final SlotContent NOTHING_POSTED =
            new SlotContent(0, 0, PlaneState.UNKNOWN, PlaneState.UNKNOWN, 0, List.of());

    private final SimHost host;
    private LeaseTimes times;

    /** The times in force. */
    LeaseProfile profile;

    /** One for each datastore. */
    final LeaseRule[] leases;

    final long[] sequences;
    private final boolean[] outstanding;
    /** Numbers the timers for the loss: only the latest is set again. */
    private final int[] watches;
    /** The file in memory of this boot: generation and start of the last acknowledged renewal; generation 0: none. */
    private final long[] recordGeneration;

    private final long[] recordStart;
    /** The storage refused the latest renewal because it is full. */
    final boolean[] full;

    /** The latest run of each VM whose process has ended since this keeper started. */
    private final TreeMap<VmId, Long> seenToEnd = new TreeMap<>();

    /** Of the last Welcome, which lies on the host's disk. */
    private LeaseProfile wanted;
    /** What the agent has posted last. */
    private SlotContent posted = NOTHING_POSTED;

    private long postedAt;

    SimKeeper(World world, SimHost host) {
        super(world);
        this.host = host;
        int stores = world.settings().datastores();
        times = world.profile();
        profile = world.start.cluster().settings().lease();
        leases = new LeaseRule[stores];
        sequences = new long[stores];
        outstanding = new boolean[stores];
        watches = new int[stores];
        wanted = profile;
        recordGeneration = new long[stores];
        recordStart = new long[stores];
        full = new boolean[stores];
        Arrays.fill(leases, LeaseRule.none(times));
    }

    @Override
    protected Clock clock() {
        return host.clock;
    }

    /** The process starts, and keeps a lease only if the record shows it younger than F. */
    void start() {
        if (up() || !host.power) {
            return;
        }
        begin();
        seenToEnd.clear();
        if (host.frozen) {
            pause();
        }
        world.say(host.id.value(), "lease keeper starts");
        receive(() -> {
            for (SimProcess process : host.processes()) {
                process.parking = false;
                process.followed = false;
            }
            for (int storage = 0; storage < leases.length; storage++) {
                outstanding[storage] = false;
                long granted = leases[storage].generation() == recordGeneration[storage]
                        ? leases[storage].grantedNanos()
                        : LeaseRule.NEVER;
                leases[storage] = recordGeneration[storage] == 0
                        ? LeaseRule.none(times)
                        : world.rules.restored(
                                times, recordGeneration[storage], recordStart[storage], granted, localNow());
                watchLoss(storage);
            }
            evaluate();
            takeProfile();
            cycle();
        });
    }

    /** Killed. The host's init brings the keeper back. */
    public void die() {
        if (up()) {
            world.troubles.failed(host);
            end();
            world.say(host.id.value(), "lease keeper ends");
            host.restartSoon(this::start);
        }
    }

    void powerOff() {
        end();
        Arrays.fill(recordGeneration, 0);
        Arrays.fill(leases, LeaseRule.none(times));
        posted = NOTHING_POSTED;
    }

    void welcomed(LeaseProfile told) {
        wanted = told;
        receive(this::takeProfile);
    }

    private void takeProfile() {
        evaluate();
        profile = wanted;
        times = Settings.times(profile);
        for (int index = 0; index < leases.length; index++) {
            LeaseRule before = leases[index];
            if (before.phase() != LeaseRule.Phase.HELD) {
                recordGeneration[index] = 0;
            }
            leases[index] = new LeaseRule(
                    times,
                    before.phase(),
                    before.generation(),
                    before.lastStartNanos(),
                    before.grantedNanos(),
                    before.pauses());
            watchLoss(index);
        }
    }

    /** The agent posts a grant that arrives while its lease holds. It counts at once, also while the keeper hangs. */
    void granted(int index, long generation, long sentNanos) {
        if (leases[index].held(localNow())) {
            leases[index] = leases[index].handedOver(generation, sentNanos);
        }
    }

    /** The present one of each lease. */
    public List<LeaseGeneration> generations() {
        return world.storages.stream()
                .map(storage -> new LeaseGeneration(storage.id, leases[storage.index].generation()))
                .toList();
    }

    /** Nothing on this host, and nothing on its way to the disks of this run, would keep a wake from working. */
    public boolean couldWake(SimProcess parked) {
        return works()
                && host.agent.works()
                && !host.disk.full()
                && !host.hasClone()
                && !parked.dying
                && host.processes.values().stream()
                        .noneMatch(process -> process.stuck || process.writesHeld > process.writesRetained)
                && reaches(parked);
    }

    /** This host reaches the storage of every disk that a process has open for writing. */
    public boolean reaches(SimProcess process) {
        return process.writable.stream()
                .map(world::storage)
                .noneMatch(storage -> storage.faulty(host.index) || storage.refuses(host.index));
    }

    /** It has given back the leases of its unplugged disks, or this host reaches their storage. */
    public boolean reachesAllLeases(SimProcess process) {
        return process.leased.stream()
                .map(world::storage)
                .noneMatch(storage -> storage.faulty(host.index) || storage.refuses(host.index));
    }

    /** All its leases are held by their storage legs. */
    public boolean holdsAll() {
        for (LeaseRule lease : leases) {
            if (!lease.storageHeld(localNow())) {
                return false;
            }
        }
        return true;
    }

    private void cycle() {
        host.bmc.leaveSign();
        for (SimStorage storage : world.storages) {
            renew(storage);
        }
        evaluate();
        after(times.renewNanos(), this::cycle);
    }

    /** A run counts from its announcement on, until the agent takes it back or its process is seen to end. */
    private boolean guards(SimStorage storage) {
        return host.anyOn(storage)
                || (!host.disk.incoming.isEmpty()
                        && host.disk.incoming.values().stream()
                                .filter(run -> seenToEnd.getOrDefault(run.vm().id(), 0L) != run.run())
                                .anyMatch(run -> run.vm().writableDatastores().contains(storage.id)));
    }

    private SlotContent slot(long generation, long sequence) {
        if (host.agent.works()) {
            posted = host.agent.reports.slot(generation, sequence);
            postedAt = world.now();
            return posted;
        }
        List<SlotVm> listed = announced();
        if (world.now() - postedAt <= AGENT_AWAY) {
            return new SlotContent(
                    generation, sequence, posted.management(), posted.business(), posted.mailboxAcknowledged(), listed);
        }
        List<SlotVm> runs = listed.stream()
                .map(run -> new SlotVm(
                        run.vm(), run.run(), world.rules.endedWithoutAgent(gone(run)), run.handedOver(), run.parked()))
                .toList();
        return new SlotContent(
                generation, sequence, PlaneState.UNKNOWN, PlaneState.UNKNOWN, posted.mailboxAcknowledged(), runs);
    }

    /** The agent announces a run before its process exists, so one that came since the last renewal is listed too. */
    private List<SlotVm> announced() {
        List<SlotVm> runs = new ArrayList<>(posted.vms());
        for (SimProcess process : host.processes()) {
            boolean known = runs.stream().anyMatch(run -> run.vm().equals(process.vm.id()) && run.run() == process.run);
            if (!known && !process.incoming) {
                runs.add(new SlotVm(process.vm.id(), process.run, false));
            }
        }
        return runs;
    }

    private boolean gone(SlotVm run) {
        SimProcess process = host.process(run.vm());
        return (process == null || process.run != run.run()) && !host.disk.accepts(run.vm(), run.run());
    }

    private void renew(SimStorage storage) {
        int index = storage.index;
        take(index, leases[index].tick(localNow()));
        LeaseRule lease = leases[index];
        boolean over = lease.phase() == LeaseRule.Phase.NONE || lease.phase() == LeaseRule.Phase.LOST;
        if (over && !outstanding[index] && !guards(storage) && !host.disk.full() && host.admitted()) {
            long generation = host.disk.nextGeneration(storage.id);
            lease = lease.begin(Math.max(generation, lease.generation() + 1), false);
            sequences[index] = 0;
            over = false;
        }
        leases[index] = lease;
        if (over || outstanding[index]) {
            return;
        }
        outstanding[index] = true;
        long started = localNow();
        long generation = lease.generation();
        sequences[index]++;
        storage.writeSlot(
                host.index,
                slot(generation, sequences[index]),
                () -> receive(() -> {
                    outstanding[index] = false;
                    full[index] = false;
                    acknowledged(index, generation, started);
                }),
                () -> receive(() -> {
                    outstanding[index] = false;
                    full[index] = storage.full();
                }));
    }

    private void acknowledged(int index, long generation, long started) {
        LeaseRule before = leases[index];
        take(index, world.rules.acknowledged(before, generation, started, localNow()));
        if (leases[index].held(localNow())) {
            recordGeneration[index] = leases[index].generation();
            recordStart[index] = leases[index].lastStartNanos();
            if (before.phase() != LeaseRule.Phase.HELD) {
                world.say(host.id.value(), "holds " + world.storages.get(index).id + " generation " + generation);
                host.agent.reportSoon();
                watchLoss(index);
            }
        }
    }

    private void watchLoss(int index) {
        long loss = leases[index].lossNanos();
        int mine = ++watches[index];
        if (loss != Long.MAX_VALUE) {
            after(Math.max(0, loss - localNow()), () -> {
                if (leases[index].lossNanos() <= localNow()) {
                    evaluate();
                } else if (watches[index] == mine) {
                    watchLoss(index);
                }
            });
        }
    }

    private void take(int index, LeaseRule next) {
        LeaseRule before = leases[index];
        leases[index] = next;
        if (before.phase() == LeaseRule.Phase.HELD && next.phase() == LeaseRule.Phase.LOST) {
            world.say(
                    host.id.value(), "has lost " + world.storages.get(index).id + " generation " + before.generation());
            host.agent.leaseLost();
        }
    }

    /** Loss of a lease, the duty to park or kill, and the watchdog. */
    private void evaluate() {
        for (SimProcess process : host.processes.values()) {
            process.followed |= process.running && !process.dying && host.agent.grants.cameInThisBoot();
        }
        boolean feed = true;
        for (SimStorage storage : world.storages) {
            int index = storage.index;
            take(index, leases[index].tick(localNow()));
            LeaseRule.Duty duty = world.rules.duty(leases[index], guards(storage), localNow());
            feed &= duty.feedWatchdog() || onlyDyingGuestsRetain(storage);
            if (duty.kill()) {
                fence(storage);
            }
        }
        if (feed) {
            host.feedWatchdog();
        }
    }

    /** A killed guest lives on until the NFS server has answered its writes. */
    private boolean onlyDyingGuestsRetain(SimStorage storage) {
        return host.disk.incoming.isEmpty()
                && host.allOn(storage).stream()
                        .allMatch(process -> process.dying
                                && (host.retainsWrites(storage.id) || proves(process))
                                && !process.stuck
                                && process.running
                                && !process.vm.sharesDisks()
                                && !process.vm.hasPassthrough());
    }

    /** It is a dead guest with several datastores, and this keeper knows that only retained writes are left. */
    boolean proves(SimProcess process) {
        return process.followed && process.onlyRetains && !process.stuck && process.leased.size() > 1;
    }

    private void fence(SimStorage storage) {
        for (SimProcess process : host.allOn(storage)) {
            if (process.parking) {
                continue;
            }
            if (!world.rules.parks()) {
                kill(process);
            } else if (parkable(process)) {
                process.parking = true;
                after(fenceNanos(), () -> park(process));
            } else {
                kill(process);
            }
        }
    }

    private boolean parkable(SimProcess process) {
        return process.running
                && (!process.vm.sharesDisks() || world.rules.parksMembers())
                && (!process.vm.hasPassthrough() || world.rules.parksDevices())
                && host.agent.grants.cameInThisBoot()
                && !process.dying
                && !process.stuck
                && world.rules.mayPark(process.writeUnderWay(host)
                        || process.leased.stream()
                                .anyMatch(id -> world.storage(id).unboundedWrites(host)));
    }

    private void park(SimProcess process) {
        process.parking = false;
        if (host.process(process.vm.id()) == process && !process.dying && !process.stuck) {
            host.park(process);
        }
        evaluate();
    }

    /** For the agent: grants carry the lease, but QEMU would send its old writes when the path is back. */
    void killStalledMembers() {
        for (SimProcess process : host.processes.values()) {
            if (process.vm.sharesDisks()
                    && process.vm.disks().stream()
                            .filter(Disk::shared)
                            .map(disk -> world.storage(disk.datastore()))
                            .anyMatch(storage -> !storage.networkFileSystem
                                    && leases[storage.index].held(localNow())
                                    && localNow() - leases[storage.index].lastStartNanos() >= MEMBER_STALL)) {
                kill(process);
            }
        }
    }

    void killAll(SimStorage storage) {
        host.allOn(storage).forEach(this::kill);
    }

    private void kill(SimProcess process) {
        if (!process.dying) {
            host.kill(process, EndCause.SELF_FENCED, clock().trueLength(fenceNanos()));
        }
    }

    private long fenceNanos() {
        return world.dice().between(5 * MILLI, times.killNanos() * 8 / 10);
    }

    void reaped(SimProcess process) {
        seenToEnd.put(process.vm.id(), process.run);
        if (works()) {
            evaluate();
        }
    }
}
