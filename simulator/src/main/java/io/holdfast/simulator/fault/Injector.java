package io.holdfast.simulator.fault;

import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Message;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimManager.Crash;
import io.holdfast.simulator.world.SimStorage;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Does faults to the world, and mends them. */
public final class Injector {
    private static final long SECOND = 1_000_000_000L;
    private static final long ADOPTED_AFTER = 30 * SECOND;
    private static final long BOOT = 20 * SECOND;
    private static final long REJOINED_AFTER = 20 * SECOND;
    private static final long REPLACED_AFTER = 15 * SECOND;
    private static final int LONGER_LEASE_MILLIS = 15_000;
    /**
     * A person who sees a host go off has said so after this at the earliest; its last writes have landed long before.
     */
    private static final long LOOK = SECOND / 4;
    /** Refused while the host's last signs of life are fresh, the person says it again. */
    private static final long SAID_AGAIN = 4 * SECOND;
    /** A manager that stands still takes a person's word in up to so late. */
    private static final long HEARD_LATE = 45 * SECOND;
    /** Nobody types a confirmation faster. */
    private static final long TYPED_AFTER = 250_000_000;

    private final World world;
    private final Outages outages;
    private final Imports imports;
    /** The database was put back from a backup in this history. */
    private boolean putBack;
    /** Hosts that the database lacks, and that a person is taking back in. */
    private final Set<HostId> rejoining = new TreeSet<>();

    private final List<VmId> vms;
    private final int[] machinesOff = new int[2];
    private final int[] managersDown = new int[2];
    private final int[] managersDeaf = new int[2];
    /** Pairs of hosts whose BMC addresses are swapped, in the order in which that happened. */
    private final List<SimHost[]> swapped = new ArrayList<>();

    private Supplier<List<Request.AdoptRuns.Forgotten>> copiesOnHosts = List::of;
    private int arbitersDown;
    private boolean over;
    /** What the database held when each fault so far began. */
    private final List<StoredState> backups = new ArrayList<>();

    public Injector(World world, List<VmId> vms) {
        this.world = world;
        this.vms = vms;
        outages = new Outages(world);
        imports = new Imports(world);
    }

    /** Begins a fault now. One that lasts is mended by {@link #end}. */
    public void begin(Fault fault) {
        world.say("fault", fault + " begins");
        backups.add(world.database.stored());
        apply(fault, true);
    }

    /** Mends a fault that has lasted. */
    public void end(Fault fault) {
        world.say("fault", fault + " ends");
        apply(fault, false);
    }

    private void apply(Fault fault, boolean on) {
        switch (fault.kind().target()) {
            case HOST -> {
                SimHost host = world.hosts().get(fault.target() % world.hosts().size());
                onHost(fault, host, on);
            }
            case VM -> onVm(fault, vms.get(fault.target() % vms.size()), on);
            case DATASTORE ->
                onDatastore(fault, fault.target() % world.storages().size(), on);
            case MANAGER -> onManager(fault, world.managers().get(fault.target() % 2), on);
            case NONE -> onAll(fault, on);
        }
    }

    private void onHost(Fault fault, SimHost host, boolean on) {
        boolean operator = fault.kind().name().startsWith("OPERATOR");
        if (!operator || fault.kind().name().startsWith("OPERATOR_CONFIRMS")) {
            host.lastFaultAt = world.now();
        }
        switch (fault.kind()) {
            case POWER_OFF -> power(host, on);
            case POWER_CUT -> {
                host.bmc.dead(on);
                power(host, on);
            }
            case HOST_RESET -> {
                if (host.power()) {
                    host.reset("somebody");
                }
            }
            case HOST_FROZEN -> host.freeze(on);
            case BMC_DEAD -> host.bmc.dead(on);
            case BMC_LAGGING -> host.bmc.lagging(on);
            case BMC_LIES -> host.bmc.lieOnce();
            case BMC_LAZY -> host.bmc.lazy(on);
            case BMC_SAYS_OFF -> host.bmc.saysOff(on);
            case BMCS_SWAPPED ->
                swap(host, world.hosts().get((host.index + 1) % world.hosts().size()), on);
            case MANAGEMENT_CUT -> world.network.cut(host.index, true, true, on);
            case MANAGEMENT_CUT_IN -> world.network.cut(host.index, true, false, on);
            case MANAGEMENT_CUT_OUT -> world.network.cut(host.index, false, true, on);
            case MANAGEMENT_SLOW -> world.slowLinks(host.index, on);
            case MANAGEMENT_LOSSY -> world.loseMessages(host.index, on);
            case HOST_UNSEEN -> apart(host.index, world.hosts().size() + fault.part() % 2, on);
            case HOSTS_APART ->
                apart(
                        host.index,
                        (host.index + 1 + fault.part()) % world.hosts().size(),
                        on);
            case STORAGE_CUT -> storage(fault).cut(host.index, on);
            case STORAGE_UNPLUGGED -> storage(fault).unplug(host.index, on);
            case BOTH_NETWORKS_CUT, BOTH_NETWORKS_BLINK -> Outages.cutOff(world, host, on);
            case BMC_SLOW -> host.bmc.slow(on ? (1 + fault.part()) * SECOND : 0);
            case BMC_BUSY -> host.bmc.busy(on);
            case GUEST_NEVER_RESTARTS, GUEST_IMPATIENT, GUESTS_TOGETHER -> GuestSettings.apply(world, fault, host, on);
            case RACK_SWITCH_DOWN, RACK_POWER_CUT, LINKS_FLAP -> outages.apply(fault, on);
            case GRANTS_LOST -> host.agent().grants.lose(on);
            case GRANTS_LATE -> host.agent().grants.delay(on);
            case HOST_UPDATED -> host.update();
            case STORAGE_SILENT -> storage(fault).silence(host.index, on);
            case STORAGE_SLOW -> storage(fault).slow(host.index, on);
            case STORAGE_REPEATS -> storage(fault).repeat(host.index, on);
            case BUSINESS_CUT -> host.business(on);
            case HOST_CLONED -> host.cloned(on);
            case HOST_ENROLLED -> {
                if (on) {
                    world.request(new Request.EnrolHost(host.id));
                }
                host.withoutCertificate(on);
            }
            case HOST_REPLACED -> {
                power(host, on);
                if (!on) {
                    host.spareIsReady();
                    world.request(new Request.ReplaceHost(host.id));
                }
            }
            case AGENT_KILLED -> host.agent().die(true);
            case AGENT_STOPPED -> host.agent().stopped(on);
            case AGENT_BROKEN -> host.agent().broken(on);
            case KEEPER_KILLED -> host.keeper().die();
            case KEEPER_STOPPED -> host.keeper().stopped(on);
            case DISK_FULL -> host.diskFull(on);
            case OPERATOR_DISABLES ->
                world.request(new Request.SetAdminState(host.id, on ? AdminState.DISABLED : AdminState.ENABLED));
            case OPERATOR_MAINTENANCE ->
                world.request(new Request.SetAdminState(host.id, on ? AdminState.MAINTENANCE : AdminState.ENABLED));
            case OPERATOR_REBOOTS -> {
                if (on) {
                    world.request(new Request.ShutDownHost(host.id, true));
                } else if (host.power()) {
                    host.lastFaultAt = world.now();
                    host.reset("operator");
                }
            }
            case OPERATOR_CONFIRMS -> confirm(host);
            case OPERATOR_CONFIRMS_HASTILY -> {
                // A host that hangs loses its power in truth, and its last writes land before anybody can have typed
                // this.
                host.saidToBeOff(HEARD_LATE);
                world.at(world.now() + TYPED_AFTER, () -> confirmed(host, "it must be off"));
            }
            default -> throw new IllegalArgumentException(fault + " is not done to a host");
        }
    }

    private void confirm(SimHost host) {
        if (host.offFor(SAID_AGAIN)) {
            confirmed(host, "seen with own eyes, and said again");
        } else if (!host.power()) {
            if (host.offFor(LOOK)) {
                confirmed(host, "seen with own eyes");
            }
            world.at(world.now() + LOOK, () -> confirm(host));
        }
    }

    private boolean confirmed(SimHost host, String reason) {
        return world.request(new Request.ConfirmIsolation(host.id, host.id.value(), reason));
    }

    private void swap(SimHost one, SimHost other, boolean on) {
        if (on) {
            swapped.add(new SimHost[] {one, other});
        } else {
            swapped.remove(swapped.stream()
                    .filter(pair -> pair[0] == one && pair[1] == other)
                    .findFirst()
                    .orElseThrow());
        }
        other.lastFaultAt = world.now();
        List<SimHost> machines = new ArrayList<>(world.hosts());
        swapped.forEach(pair -> Collections.swap(machines, pair[0].index, pair[1].index));
        world.hosts().forEach(host -> host.bmc.leadsTo(machines.get(host.index)));
        if (!on) {
            setBmcs().forEach(world::request);
        }
    }

    /** Somebody has looked at every BMC's address and wiring, and sets them anew. */
    private List<Request> setBmcs() {
        SimManager leader = world.leader();
        List<Request> result = new ArrayList<>();
        for (Host host :
                leader == null ? List.<Host>of() : leader.state().hosts().values()) {
            if (host.bmc() != null) {
                result.add(new Request.SetBmc(host.id(), host.bmc()));
            }
        }
        return result;
    }

    private void apart(int one, int other, boolean on) {
        world.network.cutPair(one, other, on);
        world.network.cutPair(other, one, on);
    }

    private SimStorage storage(Fault fault) {
        return world.storages().get(fault.part() % world.storages().size());
    }

    private void power(SimHost host, boolean off) {
        host.bmc.cutSupply(off, "power cut");
    }

    /** A person switches a host on only where an alarm asks for that, or a restored database has forgotten a fence. */
    private void followAlarmsOfPower() {
        for (SimHost host : world.hosts()) {
            if (putBack || world.database.stored().alarms().containsKey(Message.ALARM_STAYS_OFF + "/" + host.id)) {
                host.powerOn(BOOT);
            }
        }
    }

    private void onDatastore(Fault fault, int storage, boolean on) {
        switch (fault.kind()) {
            case STORAGE_STALLED -> stall(world.storages().get(storage), on);
            case STORAGE_TAKE_OVER -> outages.apply(fault, on);
            case STORAGE_FULL -> {
                world.hosts().forEach(host -> host.lastFaultAt = world.now());
                world.storages().get(storage).fill(on);
            }
            case STORAGE_CONTROL_DEAD -> world.storageControl.dead(storage, on);
            case STORAGE_CONTROL_SLOW -> world.storageControl.slow(storage, on);
            default -> throw new IllegalArgumentException(fault + " is not done to a datastore");
        }
    }

    private void stall(SimStorage storage, boolean on) {
        for (SimHost host : world.hosts()) {
            host.lastFaultAt = world.now();
            storage.cut(host.index, on);
        }
    }

    private void onVm(Fault fault, VmId vm, boolean on) {
        switch (fault.kind()) {
            case VM_KILLED -> world.hosts().forEach(host -> host.vmDies(vm, false));
            case GUEST_SHUT_DOWN -> world.hosts().forEach(host -> host.vmDies(vm, true));
            case VM_STUCK -> {
                for (SimHost host : world.hosts()) {
                    if (host.vmStuck(vm, on)) {
                        host.lastFaultAt = world.now();
                    }
                }
            }
            case MIGRATION_BREAKS -> {
                world.breakHandOver(vm);
                move(vm, fault.part(), true);
            }
            case OPERATOR_MOVES -> move(vm, fault.part(), true);
            case OPERATOR_MOVES_COLD -> move(vm, fault.part(), false);
            case OPERATOR_UNPLUGS -> world.hosts().forEach(host -> host.agent().unplug(vm));
            case PROGRAM_FENCES -> {
                long way = fault.atMillis() % 3;
                world.request(on ? new Request.FenceVm(vm, 0, way != 0, way != 1) : new Request.ReleaseVm(vm));
            }
            case OPERATOR_STOPS -> world.request(on ? new Request.StopVm(vm, true, 0) : new Request.StartVm(vm));
            default -> throw new IllegalArgumentException(fault + " is not done to a VM");
        }
    }

    private void move(VmId vm, int part, boolean live) {
        Placement placement = world.database.stored().placements().get(vm);
        if (placement != null) {
            int at = world.host(placement.servingHost()).index;
            int to = (at + 1 + part) % world.hosts().size();
            world.request(new Request.MoveVm(vm, world.hosts().get(to).id, live));
        }
    }

    private void onManager(Fault fault, SimManager manager, boolean on) {
        int index = manager.index;
        switch (fault.kind()) {
            case MANAGER_KILLED -> {
                managersDown[index] += on ? 1 : -1;
                if (on) {
                    manager.kill();
                } else if (managersDown[index] == 0) {
                    manager.start();
                }
            }
            case MANAGER_STOPPED -> {
                managersDeaf[index] += on ? 1 : -1;
                if (on) {
                    manager.pause();
                } else {
                    manager.resume();
                }
            }
            case MANAGER_DIES_BEFORE_COMMIT -> manager.crashNext(Crash.BEFORE_COMMIT);
            case MANAGER_DIES_AFTER_COMMIT -> manager.crashNext(Crash.AFTER_COMMIT);
            case MANAGER_POWER_OFF -> {
                machinesOff[index] += on ? 1 : -1;
                if (on) {
                    manager.powerOff();
                } else if (machinesOff[index] == 0) {
                    manager.powerOn(0);
                }
            }
            case MANAGER_STOPS_BEFORE_COMMIT -> stopNext(manager, Crash.STOP_BEFORE_COMMIT, on);
            case MANAGER_STOPS_AFTER_COMMIT -> stopNext(manager, Crash.STOP_AFTER_COMMIT, on);
            case MANAGER_STOPS_BEFORE_SENDING -> stopNext(manager, Crash.STOP_BEFORE_SENDING, on);
            case MANAGER_CUT -> world.network.cut(world.hosts().size() + index, true, true, on);
            case COMMIT_LANDS_LATE -> world.database.landLate(index);
            case COMMIT_ANSWER_LOST -> world.database.loseAnswer(index);
            default -> throw new IllegalArgumentException(fault + " is not done to a manager");
        }
    }

    private static void stopNext(SimManager manager, Crash where, boolean on) {
        if (on) {
            manager.crashNext(where);
        } else {
            manager.goOn();
        }
    }

    private void onAll(Fault fault, boolean on) {
        int first = world.hosts().size();
        switch (fault.kind()) {
            case STORAGE_SWITCH_DOWN, MANAGEMENT_SWITCH_DOWN, BOTH_SWITCHES_DOWN, ETHERNET_SWITCH_DOWN ->
                outages.apply(fault, on);
            case MANAGERS_APART -> apart(first, first + 1, on);
            case MANAGER_SIDE_CUT -> {
                for (SimHost host : world.hosts()) {
                    apart(host.index, first, on);
                    apart(host.index, first + 1, on);
                }
            }
            case ARBITER_DOWN -> {
                arbitersDown += on ? 1 : -1;
                world.database.arbiter(arbitersDown == 0);
            }
            case OPERATOR_CHANGES_LEASE -> world.lengthenLease(on ? LONGER_LEASE_MILLIS : 0);
            case POWER_OFF_ON_HANG ->
                world.request(new Request.ChangeSettings(
                        world.database.stored().cluster().settings().withPowerOffOnHang(true)));
            case KEYS_LOCKED -> world.lockKeys(on);
            case DATABASE_RESTORED -> restore(fault);
            case COMMANDS_REPEATED -> world.repeatCommands(on ? 30 : -30);
            case OPERATOR_FREEZES_HA -> world.request(new Request.SetHaMode(on ? pause(fault) : HaMode.ACTIVE));
            default -> throw new IllegalArgumentException(fault + " is done to something");
        }
    }

    private void restore(Fault fault) {
        StoredState backup = backups.get((int) (fault.atMillis() % backups.size()));
        // Every other backup is older than the inventory too.
        int draw = (int) (fault.atMillis() / 10 % (2L * Restores.Since.values().length));
        if (draw < Restores.Since.values().length) {
            Restores.Since since = Restores.Since.values()[draw];
            world.say("database", "since its backup: " + since);
            backup = Restores.before(backups.getFirst(), since, (int) (fault.atMillis() % 10));
        }
        boolean forgetsOne = draw == Restores.Since.VM_MADE.ordinal() && fault.part() % 2 == 1;
        imports.leaveOut(forgetsOne ? Restores.drawn(backups.getFirst(), (int) (fault.atMillis() % 10)) : null);
        putBack(backup, () -> Restores.copies(backups.getFirst()));
    }

    /** Puts this database back. A person adopts what runs, with the copies that the hosts have then. */
    public void putBack(StoredState backup, Supplier<List<Request.AdoptRuns.Forgotten>> onHosts) {
        copiesOnHosts = onHosts;
        world.managers().forEach(SimManager::kill);
        world.hosts().forEach(host -> host.lastFaultAt = world.now());
        world.database.restore(backup);
        putBack = true;
        for (SimManager manager : world.managers()) {
            if (managersDown[manager.index] == 0) {
                world.at(world.now() + SECOND, manager::start);
            }
        }
        world.at(world.now() + ADOPTED_AFTER, this::adopt);
    }

    /** A person waits for the alarm, and repeats this until every host reports or is off. */
    private void adopt() {
        if (!world.database.isOld()) {
            world.at(world.now() + 5 * SECOND, this::adopt);
            return;
        }
        followAlarmOfTwoMachines();
        List<HostId> off = world.hosts().stream()
                .filter(host -> host.offFor(LOOK))
                .map(host -> host.id)
                .toList();
        List<String> without = Stream.concat(
                        strangers().stream().map(host -> host.id.value()),
                        vms.stream().filter(imports::leaves).map(VmId::value))
                .toList();
        List<Request.AdoptRuns.Forgotten> copies = copiesOnHosts.get().stream()
                .filter(copy -> !imports.leaves(copy.vm().id()))
                .toList();
        world.request(new Request.AdoptRuns(world.database.stored().cluster().name(), off, copies, without));
        world.at(world.now() + 5 * SECOND, () -> {
            if (world.database.isOld()) {
                adopt();
            } else {
                tidyUp();
            }
        });
    }

    private List<SimHost> strangers() {
        return world.hosts().stream()
                .filter(host -> !world.database.stored().hosts().containsKey(host.id))
                .toList();
    }

    /** Some time after the adoption, a person switches such a host off, adds it again, and switches it on. */
    private void rejoin(SimHost host) {
        world.at(world.now() + REJOINED_AFTER, () -> {
            host.lastFaultAt = world.now();
            power(host, true);
        });
        world.at(world.now() + REJOINED_AFTER + REPLACED_AFTER, () -> {
            host.lastFaultAt = world.now();
            world.request(new Request.AddHost(
                    Objects.requireNonNull(backups.getFirst().hosts().get(host.id))));
            power(host, false);
            rejoining.remove(host.id);
        });
    }

    /**
     * The database knows another machine as the host: it is older than a replacement, or a clone came first after an
     * enrolment. A person does what docs/reference/alarms.md says: switch off, confirm, replace, switch on.
     */
    private void followAlarmOfTwoMachines() {
        for (SimHost host : world.hosts()) {
            if (host.takenForAnother() && !host.bmc.withoutSupply()) {
                host.lastFaultAt = world.now();
                power(host, true);
                confirm(host);
                world.at(world.now() + REPLACED_AFTER, () -> {
                    host.lastFaultAt = world.now();
                    world.request(new Request.ReplaceHost(host.id));
                    power(host, false);
                });
            }
        }
    }

    /** One of the two ways to pause HA, by the instant of the fault. */
    private static HaMode pause(Fault fault) {
        return fault.atMillis() % 2 == 0 ? HaMode.FREEZE : HaMode.IGNORE;
    }

    /**
     * A database that was put back knows nothing of later lock-outs. Whoever puts it back looks at the storage's access
     * list, and lets those in again on which nothing runs with a disk there.
     */
    private void letInForgottenHosts() {
        for (SimHost host : world.hosts()) {
            HostFacts facts = world.database.stored().facts().get(host.id);
            if (facts != null && facts.lockOuts().isEmpty()) {
                world.storages().stream()
                        .filter(storage -> !host.uses(storage))
                        .forEach(storage -> storage.letInByHand(host.index));
            }
        }
    }

    /** All faults are over. */
    public void lastFaultIsOver() {
        over = true;
    }

    /** What an operator does when all faults are over: everything is enabled again. */
    public void tidyUp() {
        followAlarmsOfPower();
        followAlarmOfTwoMachines();
        if (putBack) {
            if (over) {
                imports.endGuest();
            }
            letInForgottenHosts();
            Restores.verify(world);
            strangers().stream()
                    .filter(host -> !world.database.isOld() && rejoining.add(host.id))
                    .forEach(this::rejoin);
        }
        List<Request> requests = new ArrayList<>();
        requests.add(new Request.SetHaMode(HaMode.ACTIVE));
        requests.addAll(setBmcs());
        // Little room is a fault that a person mends, too.
        requests.add(new Request.ChangeSettings(
                world.database.stored().cluster().settings().withOvercommit(10, 10)));
        for (SimHost host : world.hosts()) {
            requests.add(new Request.SetAdminState(host.id, AdminState.ENABLED));
            requests.add(new Request.LiftHold(host.id));
        }
        vms.stream()
                .filter(vm -> world.database.stored().fence(vm).order() != null)
                .forEach(vm -> requests.add(new Request.ReleaseVm(vm)));
        vms.forEach(vm -> requests.add(new Request.StartVm(vm)));
        requests.forEach(world::request);
    }
}
