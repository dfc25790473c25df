package io.holdfast.simulator.world;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A machine: power, boot, clock, watchdog, VM processes, and the files that its agent keeps on disk and in memory. */
public final class SimHost {
    private static final long MILLI = 1_000_000;
    /**
     * Writes of a host whose power was seen off: what has reached the array is done, the links are dead. Only a reset
     * needs the bound X.
     */
    private static final long SHORT_FLIGHT = 20 * MILLI;

    private static final long LOOK = 20 * MILLI;

    public final HostId id;
    public final int index;
    public final SimBmc bmc;
    final World world;
    final SimAgent agent;
    final SimKeeper keeper;
    final TreeMap<VmId, SimProcess> processes = new TreeMap<>();
    /** On the host's disk: survives everything. */
    final AgentDisk disk = new AgentDisk();

    boolean power;
    int boot;
    boolean booted;
    long resetAt = Long.MIN_VALUE / 2;
    Clock clock;
    boolean frozen;
    int businessDown;

    /** Its kernel lets the keeper cancel the writes that wait for an NFS server. */
    boolean cancelsNfsWrites;

    /** Its keeper can park guests whose writes the kernel retains. */
    boolean canRetainWrites;

    boolean watchdogArmed = true;

    private long fedAt;
    private boolean watchdogRuns;

    private String machine;
    private boolean unknownMachine;
    private int spareUntilBoot;
    private int certificatesAwaited;

    private long believedOffUntil = Long.MIN_VALUE / 2;
    private final ArrayDeque<SecondMachine> clones = new ArrayDeque<>();
    /** Ground truth for the invariants: the last instant at which this host itself had a fault. */
    public long lastFaultAt = Long.MIN_VALUE / 2;

    SimHost(World world, int index) {
        this.world = world;
        this.index = index;
        id = new HostId("host" + (index + 1));
        machine = "machine of " + id;
        clock = newClock();
        bmc = new SimBmc(world, this);
        keeper = new SimKeeper(world, this);
        agent = new SimAgent(world, this);
    }

    private Clock newClock() {
        long limit = world.settings().clockErrorPpm();
        return new Clock(
                world.dice().between(0, 1_000_000_000_000L), world.dice().between(-limit, limit));
    }

    public boolean power() {
        return power;
    }

    public boolean frozen() {
        return frozen;
    }

    public SimKeeper keeper() {
        return keeper;
    }

    public SimAgent agent() {
        return agent;
    }

    /** VM processes that live here. */
    public Iterable<SimProcess> processes() {
        return processes.values();
    }

    /** It has none that is armed, and says so. */
    public void withoutWatchdog() {
        watchdogArmed = false;
    }

    public void canRetainWrites() {
        canRetainWrites = true;
    }

    public boolean retainsWrites(DatastoreId datastore) {
        return agent.grants.retains(datastore);
    }

    public void parksOnNfs() {
        cancelsNfsWrites = true;
    }

    /** An upgrade restarts the agent, and leaves the keeper alone. */
    public void update() {
        agent.die(true);
    }

    public boolean hasWatchdog() {
        return watchdogArmed;
    }

    String bootId() {
        return id + "-boot" + boot;
    }

    /** Power comes; the operating system and the agent are up after {@code bootNanos}. */
    public void powerOn(long bootNanos) {
        if (power || bmc.withoutSupply()) {
            return;
        }
        power = true;
        boot++;

        clock = newClock();
        world.say(id.value(), "power on, boot " + boot);
        bmc.powerChanged();
        world.truth.hostPower(this, true);
        int mine = boot;
        world.at(world.now() + bootNanos, () -> {
            if (power && boot == mine) {
                booted = true;
                world.ceph.booted(this);
                keeper.start();
                agent.start();
                startWatchdog();
            }
        });
    }

    /** Power goes: every process is gone at once, writes that have left the machine may still land. */
    public void powerOff(String why) {
        stop(why, Ending.FAULT, SHORT_FLIGHT);
    }

    /** The same by the platform's own hand. */
    void switchOff(String why) {
        stop(why, Ending.DECISION, SHORT_FLIGHT);
    }

    /**
     * Somebody says wrongly that it is off, and may be believed for so long. The argument needs a living host to renew
     * its leases then (docs/safety.md, section 3): one that stands still loses its power in truth, before anybody could
     * tell the difference.
     */
    public void saidToBeOff(long nanos) {
        boolean watched = believedOffUntil > world.now();
        believedOffUntil = Math.max(believedOffUntil, world.now() + nanos);
        if (!watched) {
            makeTrueWhenItStandsStill();
        }
    }

    private void makeTrueWhenItStandsStill() {
        if (!power || world.now() >= believedOffUntil) {
            believedOffUntil = Long.MIN_VALUE / 2;
            return;
        }
        long renewed = world.now();
        for (SimStorage storage : world.storages) {
            renewed = Math.min(renewed, storage.renewedAt(index));
        }
        // Two renewals, less the error of an observer's clock and the time to the next such look.
        if (world.now() - renewed >= 2 * world.profile().renewNanos() * 98 / 100 - LOOK) {
            lastFaultAt = world.now();
            bmc.powerFailsForAWhile("it stood still while it was said to be off");
        }
        world.at(world.now() + LOOK, this::makeTrueWhenItStandsStill);
    }

    /** It has been without power for at least so long. */
    public boolean offFor(long nanos) {
        return !power && world.now() - resetAt >= nanos;
    }

    private void stop(String why, Ending how, long flightNanos) {
        world.truth.flightsOver(this);
        if (!power) {
            return;
        }
        world.say(id.value(), "power off (" + why + ")");
        processes.values().forEach(process -> world.truth.ends(process, this, how));
        world.troubles.failed(this);
        world.ceph.off(this);
        power = false;
        resetAt = world.now();
        frozen = false;
        watchdogRuns = false;
        booted = false;
        keeper.powerOff();
        agent.die(false);
        agent.forgetBoot();
        agent.grants.forgetPermits();
        for (SimProcess process : List.copyOf(processes.values())) {
            processes.remove(process.vm.id());
            if (!process.incoming) {
                world.truth.writerGone(process, this, world.dice().between(0, flightNanos));
            }
        }
        for (SimStorage storage : world.storages) {
            storage.hostReset(index);
        }
        bmc.powerChanged();
        world.truth.hostPower(this, false);
    }

    /** It has a disk on a storage in which operations may wait, and which takes them from here. */
    boolean operationsWait(SimProcess process) {
        return process.writable.stream()
                .map(world::storage)
                .anyMatch(each -> each.operationsWait && !each.refuses(index));
    }

    /** Reset by a person: off, and booting at once. */
    public void reset(String why) {
        restart(why, Ending.FAULT);
    }

    private void restart(String why, Ending how) {
        stop(why, how, world.profile().inFlightNanos());
        powerOn(world.dice().between(15_000 * MILLI, 40_000 * MILLI));
    }

    /** Everything on the machine stands still (a suspended virtual host); its hardware watchdog does not. */
    public void freeze(boolean on) {
        if (!power || frozen == on) {
            return;
        }
        frozen = on;
        world.say(id.value(), on ? "frozen" : "goes on after a freeze");
        if (on) {
            world.troubles.failed(this);
            agent.pause();
            keeper.pause();
        } else {
            keeper.resume();
            agent.resume();
        }
    }

    private void startWatchdog() {
        watchdogRuns = watchdogArmed;
        fedAt = world.now();
        if (watchdogRuns) {
            watch(boot);
        }
    }

    void feedWatchdog() {
        fedAt = world.now();
    }

    private void watch(int mine) {
        long timeout = clock.trueLength(world.profile().watchdogNanos());
        world.at(fedAt + timeout, () -> {
            if (!power || boot != mine || !watchdogRuns) {
                return;
            }
            if (world.now() - fedAt >= timeout) {
                restart("watchdog", Ending.WATCHDOG);
            } else {
                watch(mine);
            }
        });
    }

    /** The process that has its passthrough device; null: none. */
    @Nullable
    SimProcess deviceHolder() {
        return processes.values().stream()
                .filter(process -> process.vm.hasPassthrough())
                .findFirst()
                .orElse(null);
    }

    /** QEMU is started. */
    SimProcess spawn(Vm vm, long run) {
        SimProcess process = new SimProcess(vm, run);
        processes.put(vm.id(), process);
        world.say(id.value(), "starts " + vm.id() + " run " + run);
        world.truth.takesOver(process, this);
        if (world.truth.canWrite(process, this)) {
            world.truth.writerBegins(process, this);
        }
        return process;
    }

    /** A source has dialled: QEMU is made, paused, to take the memory of a guest. It writes nothing. */
    SimProcess spawnIncoming(Vm vm, long run) {
        SimProcess process = new SimProcess(vm, run);
        process.incoming = true;
        processes.put(vm.id(), process);
        world.say(id.value(), "takes in " + vm.id() + " run " + run);
        agent.incoming(process);
        return process;
    }

    /** The guest of an incoming process runs from now on. */
    void letRun(SimProcess process) {
        process.incoming = false;
        process.running = true;
        disk.letRun(process.vm.id(), process.run);
        world.say(id.value(), "lets " + process.vm.id() + " run " + process.run + " run");
        world.truth.continued(process, this);
        if (world.truth.canWrite(process, this)) {
            world.truth.writerBegins(process, this);
        }
        world.truth.running(process, this);
    }

    /**
     * All of the guest has gone to another host: its process here is ended. Only the agent that saw it from the
     * beginning knows that it was handed over.
     */
    void handedOver(SimProcess process, int agentLife, Runnable told) {
        process.dying = true;
        process.handedOver = true;
        reapHandedOver(process, agentLife, boot, told);
    }

    private void reapHandedOver(SimProcess process, int agentLife, int mine, Runnable told) {
        world.at(world.now() + world.dice().between(5 * MILLI, 100 * MILLI), () -> {
            if (boot != mine || processes.get(process.vm.id()) != process) {
                return;
            }
            if (process.stuck) {
                reapHandedOver(process, agentLife, mine, told);
                return;
            }
            processes.remove(process.vm.id());
            world.say(id.value(), "has reaped " + process.vm.id() + " run " + process.run + ", handed over");
            world.truth.writerGone(process, this, 0);
            boolean certain = agent.up() && agent.starts() == agentLife;
            world.troubles.noted(this, process.vm.id(), certain);
            if (agent.up()) {
                EndCause cause = certain ? EndCause.MIGRATED : EndCause.CRASHED;
                disk.ended(process.vm.id(), process.run, cause);
            }
            agent.reaped(process);
            told.run();
        });
    }

    @Nullable
    SimProcess process(VmId vm) {
        return processes.get(vm);
    }

    /**
     * SIGKILL, or an end of its own: reaped after a while unless it is stuck. An agent that is down finds it gone when
     * it starts.
     */
    void kill(SimProcess process, EndCause cause, long reapNanos) {
        if (process.stuck) {
            return;
        }
        if (!process.dying) {
            process.shutsDown = cause == EndCause.GUEST_SHUTDOWN;
            world.truth.ends(process, this, Ending.of(cause));
            process.writeUnderWay(this);
        }
        process.dying = true;
        int mine = boot;
        world.at(world.now() + reapNanos, () -> {
            if (boot != mine || processes.get(process.vm.id()) != process || process.stuck) {
                return;
            }
            if (process.writesHeld > 0) {
                if (process.writesHeld == process.writesRetained) {
                    world.truth.onlyRetains(process);
                }
                kill(process, cause, 100 * MILLI);
                return;
            }
            processes.remove(process.vm.id());
            world.say(id.value(), "has reaped " + process.vm.id() + " run " + process.run + " (" + cause + ")");
            if (!process.incoming) {
                world.truth.writerGone(process, this, 0);
            }
            if (agent.up()) {
                boolean ordered = cause == EndCause.COMMANDED || cause == EndCause.SELF_FENCED;
                EndCause told = process.incoming && !ordered ? EndCause.START_FAILED : cause;
                disk.ended(process.vm.id(), process.run, told);
            }
            agent.reaped(process);
        });
    }

    void park(SimProcess process) {
        process.parked = true;
        world.say(id.value(), "has parked " + process.vm.id() + " run " + process.run);
        world.truth.parked(process, this);
        agent.reportSoon();
    }

    void wake(SimProcess process) {
        process.parked = false;
        world.say(id.value(), "wakes " + process.vm.id() + " run " + process.run);
        world.truth.woken(process, this);
    }

    public boolean anyParked() {
        for (SimProcess process : processes.values()) {
            if (process.parked) {
                return true;
            }
        }
        return false;
    }

    public boolean anyIncoming() {
        return processes.values().stream().anyMatch(SimProcess::incoming);
    }

    boolean hasClone() {
        return !clones.isEmpty();
    }

    /** The uplinks of the business network lose their carrier, or get it back. */
    public void business(boolean down) {
        businessDown += down ? 1 : -1;
        agent.reportSoon();
    }

    /** A second machine with this host's identity appears, or is switched off. */
    public void cloned(boolean on) {
        if (on) {
            SecondMachine machine = new SecondMachine(world, this);
            clones.add(machine);
            if (certified()) {
                machine.dial();
            }
        } else if (!clones.isEmpty()) {
            clones.removeFirst().off();
        }
    }

    /** The certificate becomes worthless, or the new one arrives and the agent starts again with it. */
    public void withoutCertificate(boolean on) {
        certificatesAwaited += on ? 1 : -1;
        if (on) {
            world.managers.forEach(manager -> world.link(this, manager).refuse());
            // They have a copy of that certificate.
            clones.forEach(SecondMachine::loseCertificate);
        } else {
            agent.die(true);
        }
    }

    /** The managers' doors take the certificate that the agent has. */
    boolean certified() {
        return certificatesAwaited == 0;
    }

    /** The identity of the present hardware. */
    public String machine() {
        return machine;
    }

    /** The database knows other hardware under this host's name. */
    public boolean takenForAnother() {
        return !knownMachine().isEmpty() && !knownMachine().equals(machine);
    }

    private String knownMachine() {
        HostFacts facts = world.database.stored().facts().get(id);
        return facts == null ? "" : facts.machine();
    }

    /** New hardware takes the lease slot only after a manager has admitted it. */
    boolean admitted() {
        unknownMachine = unknownMachine && !knownMachine().equals(machine);
        return !unknownMachine;
    }

    /** A person stands by with new hardware until the former machine has booted. */
    public void spareIsReady() {
        spareUntilBoot = boot;
    }

    /** The manager has agreed to a replacement. The new machine finds the generations in the lease slots. */
    void replacementAgreed() {
        if (booted || boot != spareUntilBoot) {
            return;
        }
        spareUntilBoot = 0;
        machine = "machine of " + id + " since boot " + boot;
        unknownMachine = true;
        world.say(id.value(), "is new hardware with an empty disk");
        disk.wipe();
        world.storages.forEach(storage -> disk.generations.put(storage.id, storage.generationOf(index)));
    }

    /** The state directory fills up, or has room again. */
    public void diskFull(boolean on) {
        disk.fillers += on ? 1 : -1;
    }

    /** As systemd restarts a service that has died. */
    void restartSoon(Runnable start) {
        int mine = boot;
        world.at(world.now() + world.dice().between(500 * MILLI, 3000 * MILLI), () -> {
            if (boot == mine && power) {
                start.run();
            }
        });
    }

    /** The VM's process ends by itself, by a crash or by the guest's wish. */
    public void vmDies(VmId vm, boolean wished) {
        SimProcess process = processes.get(vm);
        boolean pausedForHandOver = process != null && process.migration != null && process.migration.handingOver();
        boolean shutsDown = process != null && !process.incoming && !process.parked && !pausedForHandOver;
        if (process != null && !process.dying && (shutsDown || !wished)) {
            kill(process, wished ? EndCause.GUEST_SHUTDOWN : EndCause.CRASHED, MILLI);
        }
    }

    /** Its process does not end by SIGKILL, or does again. */
    public boolean vmStuck(VmId vm, boolean on) {
        SimProcess process = processes.get(vm);
        if (process == null) {
            return false;
        }
        process.stuck = on;
        if (!on && process.dying && !process.handedOver) {
            kill(process, EndCause.COMMANDED, MILLI);
        }
        return true;
    }

    /** Some process has a writable disk there, parked or not. */
    public boolean uses(SimStorage storage) {
        return processes.values().stream().anyMatch(process -> process.writable.contains(storage.id));
    }

    /** Parked runs do not count, here and below. */
    boolean anyOn(SimStorage storage) {
        for (SimProcess process : processes.values()) {
            if (!process.parked && process.leased.contains(storage.id)) {
                return true;
            }
        }
        return false;
    }

    List<SimProcess> allOn(SimStorage storage) {
        List<SimProcess> result = new ArrayList<>();
        for (SimProcess process : processes.values()) {
            if (!process.parked && process.leased.contains(storage.id)) {
                result.add(process);
            }
        }
        return result;
    }
}
