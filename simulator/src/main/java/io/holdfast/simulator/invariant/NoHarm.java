package io.holdfast.simulator.invariant;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Request;
import io.holdfast.core.RunKey;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.simulator.world.Ending;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Section 8, 8: when Holdfast ends a guest on a powered host unasked, it places that VM's next run on another host.
 * That holds for each guest that force hits, unless no lease could prove anything of its host. A host ends a guest by
 * itself only where it can't park it.
 */
public final class NoHarm implements Invariant {
    private static final long MILLI = 1_000_000;
    /** What a guest outlasts that can't be parked. */
    private static final long GRACE = 30_000 * MILLI;

    /** A decision to end guests on a host. It is justified when one of these runs is followed by one elsewhere. */
    private record Debt(SimHost host, long decided, Map<VmId, Long> runs, Set<HostId> chosen, String how) {}

    private record Choice(HostId host, long nanos) {}

    private final Set<VmId> askedVms = new TreeSet<>();
    /** Runs whose stop was asked for and sent. The network may hold it for long. */
    private final Set<RunKey> stopped = new HashSet<>();

    private final Set<HostId> workedOn = new TreeSet<>();
    private final Set<HostId> confirmed = new TreeSet<>();
    private final Map<VmId, Choice> choices = new TreeMap<>();
    private final List<Debt> debts = new ArrayList<>();

    /** Guests whose end has been judged, though their processes may still be there. */
    private final Set<SimProcess> judged = Collections.newSetFromMap(new IdentityHashMap<>());

    private long requestedAt = Long.MIN_VALUE;
    private final Map<HostId, Long> lostGuestAt = new TreeMap<>();

    @Override
    public void accepted(World world, Request request) {
        requestedAt = world.now();
        switch (request) {
            case Request.StopVm stop -> askedVms.add(stop.vm());
            case Request.SetRequestedState set when set.state() != RequestedState.STARTED -> askedVms.add(set.vm());
            case Request.FenceVm fence -> askedVms.add(fence.vm());
            case Request.MoveVm move when !move.live() -> askedVms.add(move.vm());
            case Request.SetAdminState set when set.admin() == AdminState.MAINTENANCE -> workedOn.add(set.host());
            case Request.ShutDownHost down -> workedOn.add(down.host());
            case Request.ConfirmIsolation confirm -> confirmed.add(confirm.host());
            default -> {}
        }
    }

    /** The wishes of the backup's time count again. */
    @Override
    public void restored(World world) {
        requestedAt = world.now();
        StoredState stored = world.database.stored();
        for (Vm vm : stored.vms().values()) {
            if (vm.requested() != RequestedState.STARTED
                    || stored.fence(vm.id()).order() != null
                    || (stored.recoveries().get(vm.id()) instanceof Recovery recovery && recovery.leaving())) {
                askedVms.add(vm.id());
            }
        }
        workedOn.addAll(stored.hostWork().keySet());
    }

    @Override
    public void calm(World world) {
        settled(world);
        // A release may have been lost with its commit.
        askedVms.removeIf(vm -> world.database.stored().fence(vm).order() == null);
        confirmed.clear();
        // Work that a paused HA holds back is still asked for.
        workedOn.retainAll(world.database.stored().hostWork().keySet());
    }

    @Override
    public void settled(World world) {
        debts.stream()
                .filter(debt -> !cameToNothing(debt))
                .forEach(debt -> unpaid(world, debt, "no next run is placed"));
        debts.clear();
        judged.clear();
    }

    /** A BMC may take a power-off and do nothing. Then the guests for which it was meant go on. */
    private static boolean cameToNothing(Debt debt) {
        int living = 0;
        for (SimProcess process : debt.host().processes()) {
            living += process.hasGuest() && debt.runs().getOrDefault(process.vm.id(), 0L) == process.run ? 1 : 0;
        }
        return living == debt.runs().size();
    }

    @Override
    public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {
        if (NoPlacementWithoutProof.adopts(transaction)) {
            return; // Its proofs speak of what the old database said, and end nothing.
        }
        if (change == transaction.getFirst()) {
            transaction.forEach(each -> noteChoice(world, each));
        }
        switch (change) {
            case Change.RecordProof record -> {
                SimHost host = world.host(record.proof().host());
                for (SimProcess process : host.processes()) {
                    if (process.vm.id().equals(record.vm()) && process.run == record.run() && process.hasGuest()) {
                        guestEnded(world, process, host, Ending.DECISION);
                    }
                }
            }
            case Change.PutHostFacts put
            when stored.facts().get(put.facts().host()) instanceof HostFacts before
                    && !before.lockOuts().containsAll(put.facts().lockOuts()) ->
                forced(
                        world,
                        world.host(before.host()),
                        "a lock-out",
                        process -> put.facts().lockOuts().stream()
                                .anyMatch(out -> !before.lockOuts().contains(out)
                                        && process.writable().contains(out.datastore())));
            case Change.PutPlacement put when put.placement().live() -> placed(world, put.placement());
            case Change.RemoveRecovery removed -> choices.remove(removed.vm());
            default -> {}
        }
    }

    private void noteChoice(World world, Change change) {
        if (change instanceof Change.PutRecovery put) {
            VmId vm = put.recovery().vm();
            if (!(put.recovery().preferredHost() instanceof HostId host)) {
                choices.remove(vm);
            } else if (!(choices.get(vm) instanceof Choice before
                    && before.host().equals(host))) {
                choices.put(vm, new Choice(host, world.now()));
            }
        }
    }

    @Override
    public void commanded(World world, SimManager manager, Command command) {
        if (command instanceof Command.StopVm stop && askedVms.contains(stop.vm())) {
            stopped.add(new RunKey(stop.vm(), stop.run()));
        }
        if (command instanceof Command.PowerOff) {
            forced(world, world.host(command.host()), "a power-off", _ -> true);
        }
    }

    private void forced(World world, SimHost host, String how, Predicate<SimProcess> hits) {
        boolean ends = false;
        for (SimProcess process : host.processes()) {
            if (!process.hasGuest() || !hits.test(process) || judged.contains(process)) {
                continue;
            }
            if (world.troubles.leaseProves(host) && !world.troubles.givenUpAtOnce(host) && !process.incoming()) {
                guestEnded(world, process, host, Ending.DECISION);
            } else {
                ends |= judged.add(process);
                if (!asked(world, process.vm.id(), host)) {
                    requirePatience(world, process.vm.id(), host, how + " hits " + process.vm.id());
                }
            }
        }
        StoredState stored = world.database.stored();
        Map<VmId, Long> runs = new TreeMap<>();
        for (Placement placement : stored.placements().values()) {
            if (placement.live() && placement.on(host.id) != null) {
                runs.put(placement.vm(), placement.run());
            }
        }
        boolean strayAwaited = stored.straying().keySet().stream().anyMatch(askedVms::contains);
        if (ends
                && !strayAwaited
                && debts.stream()
                        .noneMatch(debt -> debt.host() == host && debt.runs().size() > 1)) {
            owe(world, host, runs, how);
        }
    }

    @Override
    public void guestEnded(World world, SimProcess process, SimHost host, Ending how) {
        if (!judged.add(process)
                || process.inDoubt()
                || stopped.contains(new RunKey(process.vm.id(), process.run))
                || asked(world, process.vm.id(), host)) {
            return;
        }
        String guest = process.vm.id() + " run " + process.run + " on " + host.id;
        switch (how) {
            case FAULT -> lostGuestAt.put(host.id, world.now());
            case DECISION -> {
                if (process.incoming() && !choices.containsKey(process.vm.id())) {
                    throw violated(guest + " has arrived whole by a live move, and is ended");
                }
                requirePatience(world, process.vm.id(), host, guest + " is ended");
                if (!makesWay(world.database.stored(), process.vm.id())) {
                    owe(world, host, Map.of(process.vm.id(), process.run), "its end");
                }
            }
            case SELF_FENCE -> {
                if (!world.troubles.cannotBeParked(process, host)) {
                    throw violated(guest + " is killed by its host, though it could be parked");
                }
                if (world.troubles.hadGrants(process, host) && lasted(world, host) < GRACE) {
                    throw violated(guest + " is killed by its host after only " + lasted(world, host) / MILLI + " ms");
                }
            }
            case WATCHDOG -> {
                if (world.now() - world.troubles.hindered(host)
                        > world.profile().watchdogNanos()) {
                    throw violated(guest + " is lost by a reset, though nothing hindered its lease keeper");
                }
            }
        }
    }

    private boolean asked(World world, VmId id, SimHost host) {
        return askedVms.contains(id)
                || confirmed.contains(host.id)
                || (!workedOn.isEmpty()
                        && world.database.stored().vms().get(id) instanceof Vm vm
                        && vm.shutdown() instanceof Shutdown order
                        && order.forWork());
    }

    private void owe(World world, SimHost host, Map<VmId, Long> runs, String how) {
        if (runs.keySet().stream().anyMatch(vm -> asked(world, vm, host))) {
            return;
        }
        List<Choice> made = runs.keySet().stream()
                .map(choices::get)
                .filter(choice -> choice != null && !choice.host().equals(host.id))
                .toList();
        String what = how + " is decided for " + runs + " on " + host.id;
        if (made.isEmpty()) {
            throw violated(what + ", though nobody asked for it and no other host is chosen");
        }
        long decided = made.stream().mapToLong(Choice::nanos).min().orElseThrow();

        debts.add(new Debt(
                host,
                decided,
                new TreeMap<>(runs),
                made.stream().map(Choice::host).collect(Collectors.toSet()),
                what));
    }

    /** It is never restarted itself, and a strict rule ties it to a VM that can't restart while it lives. */
    private boolean makesWay(StoredState stored, VmId id) {
        return stored.vms().get(id) instanceof Vm vm
                && vm.priority() == RestartPriority.NEVER
                && stored.rules().values().stream()
                        .filter(rule -> rule instanceof Rule.Together together
                                && together.strict()
                                && rule.vms().contains(id))
                        .flatMap(rule -> rule.vms().stream())
                        .anyMatch(other -> !other.equals(id) && choices.containsKey(other));
    }

    /** The waits of docs/concepts/failover.md. */
    private void requirePatience(World world, VmId id, SimHost host, String what) {
        StoredState stored = world.database.stored();
        long promised = stored.vms().get(id) instanceof Vm vm
                ? MILLI * stored.cluster().settings().patienceMillis(vm.ha())
                : 0;
        if (world.troubles.givenUpAtOnce(host)) {
            return;
        }
        if (world.troubles.looksDead(host)) {
            promised = Math.min(promised, world.profile().expiryNanos());
        } else if (world.troubles.showedLife(host)) {
            promised *= 4;
        }
        // A pause begins up to one report after the last one, and the host's last renewal may be a little older.
        if (lasted(world, host) < promised * 99 / 100 - 2 * world.profile().renewNanos() - 500 * MILLI) {
            throw violated(what + " after a trouble of only " + lasted(world, host) / MILLI + " of " + promised / MILLI
                    + " ms");
        }
    }

    private static long lasted(World world, SimHost host) {
        return world.troubles.until(host) - world.troubles.since(host);
    }

    private void placed(World world, Placement next) {
        for (Debt debt : List.copyOf(debts)) {
            if (debt.runs().get(next.vm()) instanceof Long run && next.run() > run) {
                debt.runs().remove(next.vm());
                if (!next.host().equals(debt.host().id)) {
                    debts.remove(debt);
                } else if (debt.runs().isEmpty()) {
                    debts.remove(debt);
                    unpaid(world, debt, "the next run is on the same host");
                }
            }
        }
    }

    /** No leader can know that its choice is about to fail, or that others will need the room. */
    private void unpaid(World world, Debt debt, String what) {
        boolean overtaken =
                Math.max(requestedAt, lostGuestAt.getOrDefault(debt.host().id, Long.MIN_VALUE)) >= debt.decided();
        for (SimHost other : world.hosts()) {
            overtaken |= other != debt.host()
                    && latestNews(world, debt, other)
                            >= debt.decided() - world.profile().lossNanos();
        }
        if (!overtaken) {
            throw violated(debt.how() + ", and " + what);
        }
    }

    /**
     * When something last happened to this host that the decision would have had to allow for. A host that is in
     * trouble already can fail further, and only then do its guests need room.
     */
    private long latestNews(World world, Debt debt, SimHost host) {
        return debt.chosen().contains(host.id)
                ? world.troubles.until(host)
                : Math.max(world.troubles.since(host), lostGuestAt.getOrDefault(host.id, Long.MIN_VALUE));
    }
}
