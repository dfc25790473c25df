package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.notYet;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.GuestWish;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.AgentLevels;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.health.GuestCpu;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Tuning;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.MemoryHolds;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a running guest can take its memory to another cluster, or must restart. Once it is handed over, its
 * former hosts can't resume it. So what a host has not told counts as unfit, and every host in service must fit.
 */
public record PauseFitness(StepDraft source, StepDraft target) {
    /** To save and load more can take longer than a restart (docs/guides/snapshots.md). */
    private static final long LARGEST_UNASKED_GIBIBYTES = 4;

    /**
     * Returns why the guest does not pause; null: it does. The code {@code NOT_NOW} says that nothing lasting is known
     * against it.
     */
    public @Nullable Rejected whyNot(Vm vm, GuestWish wish, Datastore datastore, Destination destination) {
        Rejected found = Rejected.first(whyNotSaved(source, vm), whyNotKept(vm, datastore));
        if (found == null && source.live(vm.id()) instanceof Placement run) {
            found = whyNotLoaded(vm, run.servingHost());
        }
        if (wish == GuestWish.AUTO && (found == null || found.code() == Rejected.Code.NOT_NOW)) {
            found = Rejected.first(whyNotUnasked(vm, destination), found);
        }
        return Rejected.first(found, whyNotNow(source, vm));
    }

    static @Nullable Rejected whyNotSaved(StepDraft turn, Vm vm) {
        if (!Partners.collect(turn.stored(), List.of(vm.id())).isEmpty()) {
            return restarts(vm, Phrase.RESTARTS_TIED);
        }
        if (refuses(turn, vm, VmCondition.ENCRYPTED)) {
            return restarts(vm, Phrase.RESTARTS_ENCRYPTED);
        }
        if (refuses(turn, vm, VmCondition.HOST_DEVICE)
                || vm.hardware().devices().buses().contains(GuestDevices.DiskBus.LSI)) {
            return restarts(vm, Phrase.RESTARTS_DEVICE);
        }
        if (refuses(turn, vm, VmCondition.BLOCK_STORAGE)
                || vm.guestDisks().stream().allMatch(disk -> disk.readOnly())) {
            return restarts(vm, Phrase.RESTARTS_NO_FILE);
        }
        // Its memory would not become due.
        if (GuestFences.of(turn, vm.id()).order() != null) {
            return restarts(vm, Phrase.RESTARTS_FENCE);
        }
        return lacksRoom(turn, vm, MemoryHolds.datastore(vm));
    }

    static @Nullable Rejected whyNotNow(StepDraft turn, Vm vm) {
        return LiveMigrations.busy(turn, vm.id()) == null ? null : notYet(vm.name(), Phrase.LEAVING_UNSTEADY);
    }

    private static boolean refuses(StepDraft turn, Vm vm, VmCondition condition) {
        return OperationTable.refusalBy(turn, VmOperation.SUSPEND, vm, condition) != null;
    }

    private static @Nullable Rejected lacksRoom(StepDraft turn, Vm vm, DatastoreId datastore) {
        return DatastoreSpace.refuses(turn, datastore, MemoryHolds.bytesToCome(turn, datastore) + vm.memoryBytes())
                ? restarts(vm, Phrase.RESTARTS_NO_ROOM, turn.name(datastore))
                : null;
    }

    private @Nullable Rejected whyNotKept(Vm vm, Datastore datastore) {
        return datastore.holdsMemory()
                ? lacksRoom(target, vm, datastore.id())
                : restarts(vm, Phrase.RESTARTS_DATASTORE, datastore.name());
    }

    private @Nullable Rejected whyNotLoaded(Vm vm, HostId from) {
        if (AgentLevels.isBelow(source.health(from), AgentLevels.FIRST)) {
            return restarts(vm, Phrase.RESTARTS_OLD_AGENT, source.name(from));
        }
        Rejected later = null;
        for (Host host : target.hosts().values()) {
            Rejected why = host.admin() == AdminState.ENABLED ? whyNotOn(vm, from, host) : null;
            if (why != null && why.code() != Rejected.Code.NOT_NOW) {
                return why;
            }
            later = Rejected.first(later, why);
        }
        return later;
    }

    private @Nullable Rejected whyNotOn(Vm vm, HostId from, Host host) {
        if (AgentLevels.isBelow(target.health(host.id()), AgentLevels.FIRST)) {
            return restarts(vm, Phrase.RESTARTS_OLD_AGENT, host.name());
        }
        if (MachineVersions.lacks(target.health(host.id()), vm.hardware())) {
            return restarts(
                    vm, Phrase.RESTARTS_MACHINE, host.name(), vm.hardware().machineVersion());
        }
        HostFacts here = source.facts().get(from);
        HostFacts there = target.facts().get(host.id());
        if (here != null && there != null && here.emulates() && there.emulates()) {
            return null;
        }
        // On ARM64 a guest needs the very model of its host, which no host tells.
        if (here == null
                || there == null
                || here.cpu() == null
                || !(there.cpu() instanceof HostCpu offered)
                || source.cluster().architecture() == Architecture.AARCH64) {
            return restarts(vm, Phrase.RESTARTS_CPU_UNKNOWN, host.name());
        }
        LiveTargets cpus = new LiveTargets(source);
        GuestCpu guest = cpus.cpuOf(vm) instanceof GuestCpu told && !told.unread() ? told : null;
        if (cpus.misfit(here.cpu(), guest, offered) instanceof Sentence misfit) {
            return restarts(vm, Phrase.RESTARTS_CPU, host.name(), misfit.asArgument());
        }
        return guest == null ? notYet(vm.name(), Phrase.LEAVING_UNSTEADY) : null;
    }

    /** A pause would work, or might, but a restart may serve the guest better. */
    private static @Nullable Rejected whyNotUnasked(Vm vm, Destination destination) {
        if (vm.memoryBytes() > LARGEST_UNASKED_GIBIBYTES << 30) {
            return restarts(vm, Phrase.RESTARTS_LARGE, String.valueOf(LARGEST_UNASKED_GIBIBYTES));
        }
        if (!vm.ha().liveMigration()) {
            return restarts(vm, Phrase.RESTARTS_COLD_ONLY);
        }
        Tuning tuning = vm.hardware().tuning();
        if (tuning.maxCpuCores() > 0 || tuning.maxMemoryBytes() > 0) {
            return restarts(vm, Phrase.RESTARTS_MAY_HAVE_GROWN);
        }
        return destination.connect(vm.nics()).equals(vm.nics()) ? null : restarts(vm, Phrase.RESTARTS_NETWORK);
    }

    private static Rejected restarts(Vm vm, Phrase why, String... arguments) {
        return Rejected.reject(
                Rejected.Code.CONFLICT, "guest", Refusal.REJECT_CLUSTER_RESTART, vm.name(), why.asArgument(arguments));
    }
}
