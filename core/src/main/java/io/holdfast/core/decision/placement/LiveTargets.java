package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.health.GuestCpu;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The one rule that says whether a host's CPU and QEMU can take a running guest live. It refuses only what must fail:
 * what a host has not told counts as fitting. An object serves one look at one state.
 */
public final class LiveTargets {
    /** What a guest asks of a target. Guests that are alike are judged once. */
    private record Demand(HostId source, @Nullable GuestCpu cpu) {}

    /** Nothing bounds the pause at the hand-over, and the guest's reservations would stay behind. */
    private static final Waiting SHARED_DISK = new Waiting(Waiting.Reason.SHARED_DISK, List.of());

    private static final Waiting PASSTHROUGH = new Waiting(Waiting.Reason.PASSTHROUGH, List.of());

    private static final Waiting LSI = new Waiting(Waiting.Reason.LSI, List.of());

    private final StepDraft turn;
    private final Map<Demand, List<HostId>> judged = new HashMap<>();
    private @Nullable Map<HostCpu, List<HostId>> hostsByCpu;

    public LiveTargets(StepDraft turn) {
        this.turn = turn;
    }

    /**
     * Why this VM's run can't migrate live to this host; null: it can. {@link Waiting.Reason#CPU_UNREAD} passes within
     * seconds, and the other reasons last.
     */
    public @Nullable Waiting whyNot(Vm vm, HostId target) {
        Demand demand = demand(vm);
        if (demand == null || demand.source().equals(target)) {
            return null; // Its QEMU may have been replaced under the guest.
        }
        if (neverLive(vm) instanceof Waiting why) {
            return why;
        }
        if (MachineVersions.lacks(turn.health(target), vm.hardware())
                || AgentLevels.lacks(turn, vm, target)
                || EncryptedVms.locked(turn, vm) != null
                || HomeGuard.lacksSiteLease(turn.health(target), vm)
                || HostCapacity.copies(turn).whyNot(vm, target) != null) {
            return HostCapacity.whyBarred(turn, vm, target);
        }
        if (vm.encrypted() && AgentLevels.lacksLogFolder(turn, demand.source(), target)) {
            return new Waiting(Waiting.Reason.AGENT_TOO_OLD, List.of(turn.name(target)));
        }
        HostCpu there = ClusterCpus.of(turn, target);
        if (there == null) {
            return null;
        }
        if (rebooted(target)) {
            return new Waiting(Waiting.Reason.CPU_UNREAD, List.of(turn.name(target)));
        }
        Sentence misfit = misfit(demand, there);
        if (misfit != null) {
            return new Waiting(Waiting.Reason.CPU, List.of(turn.name(target), misfit.asArgument(), vm.name()));
        }
        return unread(demand) ? new Waiting(Waiting.Reason.CPU_UNREAD, List.of(turn.name(demand.source()))) : null;
    }

    private static @Nullable Waiting neverLive(Vm vm) {
        if (vm.hardware().devices().buses().contains(GuestDevices.DiskBus.LSI)) {
            return LSI;
        }
        return vm.sharesDisks() ? SHARED_DISK : vm.hasPassthrough() ? PASSTHROUGH : null;
    }

    /** As {@link #whyNot}, without what passes. */
    public @Nullable Waiting whyNever(Vm vm, HostId target) {
        Waiting why = whyNot(vm, target);
        return why == null || why.reason() == Waiting.Reason.CPU_UNREAD ? null : why;
    }

    /** The hosts for which {@link #whyNot} has a reason. */
    public List<HostId> barred(Vm vm) {
        Demand demand = demand(vm);
        if (demand == null) {
            return new ArrayList<>();
        }
        if (neverLive(vm) != null) {
            return new ArrayList<>(turn.hosts().minus(demand.source()).keySet());
        }
        List<HostId> result = HostCapacity.lackMachine(turn, vm);
        result.addAll(HostCapacity.copies(turn).barred(vm));
        if (vm.encrypted()) {
            turn.hosts().keySet().stream()
                    .filter(host -> AgentLevels.lacksLogFolder(turn, demand.source(), host))
                    .forEach(result::add);
        }
        result.addAll(judged.computeIfAbsent(demand, this::barredByCpu));
        result.removeIf(demand.source()::equals);
        return result;
    }

    private List<HostId> barredByCpu(Demand demand) {
        if (hostsByCpu == null) {
            hostsByCpu = ClusterCpus.hostsByCpu(turn);
        }
        List<HostId> result = new ArrayList<>();
        hostsByCpu.forEach((cpu, hosts) -> {
            boolean all = unread(demand) || misfit(demand, cpu) != null;
            hosts.stream().filter(host -> all || rebooted(host)).forEach(result::add);
        });
        return result;
    }

    /**
     * Why this guest's CPU, a shared disk or a device lets it leave its host only by a restart; null: it does not. A
     * host that fits counts also while it is silent or full, so that no passing trouble ends a guest.
     */
    public @Nullable Waiting whyTied(Vm vm) {
        Demand demand = demand(vm);
        if (demand != null && neverLive(vm) instanceof Waiting why) {
            return why;
        }
        if (demand == null || ClusterCpus.of(turn, demand.source()) == null) {
            return null;
        }
        Set<HostId> barred = new HashSet<>(barred(vm));
        List<HostId> others = turn.hosts().values().stream()
                .filter(host -> host.admin() == AdminState.ENABLED && !host.id().equals(demand.source()))
                .map(Host::id)
                .filter(host -> !Emulation.barred(turn, host) && !Architectures.foreign(turn, host))
                .toList();
        if (!barred.containsAll(others) || unread(demand) || others.stream().anyMatch(this::rebooted)) {
            return null;
        }
        return others.stream()
                .map(host -> whyNot(vm, host))
                .filter(why -> why != null && why.reason() == Waiting.Reason.CPU)
                .findFirst()
                .orElse(null);
    }

    /** The CPU of this VM's guest; null: it does not run, or its agent does not tell. */
    public @Nullable GuestCpu cpuOf(Vm vm) {
        return demand(vm) instanceof Demand demand ? demand.cpu() : null;
    }

    private @Nullable Demand demand(Vm vm) {
        Placement placement = turn.placements().get(vm.id());
        if (placement == null || !placement.live()) {
            return null;
        }
        HostId source = placement.servingHost();
        return new Demand(
                source,
                turn.health(source).report() instanceof Report report
                        ? report.hardware().cpuOf(vm.id())
                        : null);
    }

    private static boolean unread(Demand demand) {
        return demand.cpu() instanceof GuestCpu cpu && cpu.unread();
    }

    private boolean rebooted(HostId host) {
        return turn.facts().get(host) instanceof HostFacts facts && facts.cpu() != null && !facts.cpuOfThisBoot();
    }

    private @Nullable Sentence misfit(Demand demand, HostCpu there) {
        return misfit(ClusterCpus.of(turn, demand.source()), unread(demand) ? null : demand.cpu(), there);
    }

    /** Why a guest of a host with the CPU {@code here} can't go on on this one, which may be of another cluster. */
    public @Nullable Sentence misfit(@Nullable HostCpu here, @Nullable GuestCpu guest, HostCpu there) {
        String vendor = guest != null && !guest.vendor().isEmpty() ? guest.vendor() : here == null ? "" : here.vendor();
        if (!there.mayBeOf(vendor)) {
            return new Sentence(Phrase.CPU_OTHER_VENDOR, List.of(vendor, there.vendor()));
        }
        if (here != null && turn.cluster().architecture() == Architecture.AARCH64) {
            if (!there.mayHaveKernelOf(here)) {
                return new Sentence(Phrase.CPU_OTHER_KERNEL, List.of(here.kernelSeries(), there.kernelSeries()));
            }
            // KVM knows no models there, so a guest has all that its host has.
            List<String> lost = there.lacking(here.features());
            return lost.isEmpty() ? null : new Sentence(Phrase.CPU_LACKS, List.of(ClusterCpus.some(lost)));
        }
        if (guest == null) {
            return null;
        }
        List<String> lacking = there.lacking(guest.featureList());
        if (!lacking.isEmpty()) {
            return new Sentence(Phrase.CPU_LACKS, List.of(ClusterCpus.some(lacking)));
        }
        // A model that is not usable whole may still be known. An older libvirt may never have heard of it.
        if (here != null
                && there.libvirtVersion() > 0
                && there.libvirtVersion() < here.libvirtVersion()
                && here.hasModel(guest.model())
                && !there.hasModel(guest.model())) {
            return new Sentence(Phrase.CPU_LACKS, List.of(guest.model()));
        }
        boolean ht = guest.ht() ? there.qemuVersion() > 0 && !there.showsHt() : there.demandsHt();
        return ht && guest.multiCoreSockets()
                ? new Sentence(Phrase.CPU_SOCKETS, List.of(HostCpu.text(there.qemuVersion())))
                : null;
    }
}
