package io.holdfast.simulator.sites;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.request.ForgottenHomes;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.simulator.fault.Injector;
import io.holdfast.simulator.invariant.AtMostOneWriter;
import io.holdfast.simulator.invariant.EndedStaysEnded;
import io.holdfast.simulator.invariant.JournalFirst;
import io.holdfast.simulator.invariant.LateWritesLandFirst;
import io.holdfast.simulator.invariant.NoPlacementWithoutProof;
import io.holdfast.simulator.invariant.ParkedRunsRest;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Settings;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.Violation;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One of two sites: a whole simulated cluster, with the disks and the records that lie outside its database. */
final class Site implements Invariant {
    static final String PLAN = "plan";
    static final List<VmId> VMS = List.of(new VmId("vm1"), new VmId("vm2"));
    static final int HOSTS = 3;

    final String label;
    final World world;
    final Injector injector;
    /** The number of the home for which its hosts were last told to send; 0: none. */
    long sendsFor;
    /** Of the homes that were here. */
    final List<LeasePlayer> leases = new ArrayList<>();

    private final Map<VmId, Disks> disks = new TreeMap<>();
    private final Map<VmId, Vm> copies = new TreeMap<>();
    private final List<StoredState> backups = new ArrayList<>();
    private Collection<Vm> definitions = List.of();
    private int journals;

    Site(String label, boolean primary, long seed, ProductRules rules, Trace trace) {
        this.label = label;
        Settings settings = Settings.of(HOSTS, VMS.size(), LeaseProfile.FAST);
        StoredState start = Inventory.random(new Dice(seed), settings, LeaseProfile.FAST);
        Home home = Home.of(PLAN, PLAN, 1, primary);
        for (Vm vm : start.vms().values()) {
            disks(vm.id()).content = primary ? 1 : 0;
            start = start.apply(new Change.PutVm(
                    primary
                            ? vm.withReplica(Replica.of(home, Replica.Role.PRIMARY))
                            : vm.withRequested(RequestedState.STOPPED)
                                    .withReplica(Replica.of(home, Replica.Role.AWAY))));
        }
        start = start.apply(new Change.PutCluster(start.cluster().withHome(home)));
        List<Invariant> invariants = List.of(
                this,
                new AtMostOneWriter(),
                new NoPlacementWithoutProof(),
                new JournalFirst(),
                new EndedStaysEnded(),
                new ParkedRunsRest(),
                new LateWritesLandFirst());
        world = new World(settings, seed, start, invariants, trace.of(label), rules, World.Behaviour.HEALTHY);
        injector = new Injector(world, VMS);
        world.hosts().forEach(host -> host.powerOn(0));
        world.managers().forEach(manager -> manager.powerOn(0));
    }

    Disks disks(VmId vm) {
        return disks.computeIfAbsent(vm, _ -> new Disks());
    }

    Home home() {
        return home(world.database.stored());
    }

    static Home home(StoredState stored) {
        return Objects.requireNonNull(stored.cluster().home(PLAN));
    }

    /** Null: no manager decides. */
    @Nullable
    State leading() {
        return world.leader() instanceof SimManager leader
                        && leader.state().leading()
                        && !leader.state().stored().old()
                ? leader.state()
                : null;
    }

    void ask(SiteRequest request) {
        world.request(new Request.Site(request));
    }

    Disk newJournal(Vm vm) {
        return new Disk(
                Replica.JOURNAL, vm.disks().getFirst().datastore(), String.valueOf(100 + journals++), 1 << 26, false);
    }

    /** A guest of this VM can answer here, also where its storage refuses it. */
    boolean runs(VmId vm) {
        for (SimHost host : world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (process.vm.id().equals(vm)
                        && process.work() == null
                        && process.hasGuest()
                        && !process.parked()
                        && leases.stream().noneMatch(lease -> lease.silences(host, process, world.now() / 1_000_000))
                        && !process.incoming()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** What an operator does when a plan does not come to rest. */
    void tidyUp() {
        injector.tidyUp();
        world.request(new Request.SetHaMode(HaMode.ACTIVE));
        // Only these journals know of a failover that a restored database has lost. Their replicas are made anew.
        if (leading() != null && definitions.stream().allMatch(vm -> vm.part().home() == home().number())) {
            disks.replaceAll((_, its) -> its.settledHome > home().number() ? new Disks() : its);
        }
    }

    void backUp() {
        backups.add(world.database.stored());
    }

    /** Puts any of its backups back, mostly a recent one. */
    void restore(Dice dice) {
        int age = dice.below(dice.percent(50) ? Math.min(10, backups.size()) : backups.size());
        injector.putBack(
                backups.get(backups.size() - 1 - age),
                () -> copies.values().stream()
                        .map(vm -> new Request.AdoptRuns.Forgotten(vm, List.of()))
                        .toList());
    }

    /** As the manager's DefinitionsKeeper: what the storage knows better is taken before it is overwritten. */
    void keepDefinitions(State state) {
        if (state.health().values().stream().noneMatch(HostHealth::reporting)) {
            return;
        }
        List<Vm> forgotten = definitions.stream()
                .filter(vm -> ForgottenHomes.forgotten(state.stored(), vm))
                .toList();
        forgotten.forEach(vm -> ask(new SiteRequest.Recall(vm, List.of())));
        definitions = forgotten.isEmpty() ? state.vms().values() : definitions;
    }

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        copies.put(process.vm.id(), process.vm);
        Disks its = disks(process.vm.id());
        if (process.work() == null && (its.torn || its.content == 0)) {
            throw new Violation(
                    "StartsFromWholePoint",
                    process.vm.id() + " starts at " + label + " on disks that hold no whole point");
        }
    }
}
