package io.holdfast.core.decision.placement;

import io.holdfast.core.About;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The CPUs of a cluster's hosts, and the one that a guest gets at its start. No CPU ever keeps a VM down. */
public final class ClusterCpus {
    private static final int MOST_NAMES = 8;

    private ClusterCpus() {}

    /** As this host last told; null: it never has, or it emulates. */
    public static @Nullable HostCpu of(StepDraft turn, HostId host) {
        return turn.facts().get(host) instanceof HostFacts facts ? facts.cpu() : null;
    }

    /** The hosts that have each CPU. A cluster has few different ones. */
    public static Map<HostCpu, List<HostId>> hostsByCpu(StepDraft turn) {
        Map<HostCpu, List<HostId>> result = new LinkedHashMap<>();
        for (HostFacts facts : turn.facts().values()) {
            if (facts.cpu() instanceof HostCpu cpu && !Architectures.foreign(turn, facts)) {
                result.computeIfAbsent(cpu, _ -> new ArrayList<>()).add(facts.host());
            }
        }
        return result;
    }

    /** The vendors that these have told, sorted. */
    public static List<String> vendors(Collection<HostCpu> cpus) {
        return cpus.stream()
                .map(HostCpu::vendor)
                .filter(vendor -> !vendor.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** The hosts that should have KVM, and have not told whose CPU they have. */
    public static List<HostId> untold(StepDraft turn) {
        return turn.hosts().keySet().stream()
                .filter(host -> !(turn.facts().get(host) instanceof HostFacts facts && facts.emulates()))
                .filter(host -> !Architectures.foreign(turn, host))
                .filter(host ->
                        !(of(turn, host) instanceof HostCpu cpu) || cpu.vendor().isEmpty())
                .sorted(Comparator.comparing((HostId host) -> turn.name(host)))
                .toList();
    }

    /** What those of these have in common that are of this vendor, or may be. */
    public static @Nullable CpuBaseline shared(String vendor, Collection<HostCpu> cpus) {
        return CpuBaseline.of(
                vendor, cpus.stream().filter(cpu -> cpu.mayBeOf(vendor)).toList());
    }

    /** A VM is about to start on this host. The first one pins the baseline; each tells if it gets less. */
    public static void starting(StepDraft turn, Vm vm, HostId host) {
        HostCpu cpu = of(turn, host);
        if (cpu == null) {
            return;
        }
        String model = vm.hardware().cpuModel();
        if (model.equals(CpuBaseline.AUTO)
                && !cpu.vendor().isEmpty()
                && turn.cluster().cpuBaseline(cpu.vendor()) == null
                && baseline(turn, cpu) instanceof CpuBaseline first) {
            List<CpuBaseline> more = new ArrayList<>(turn.cluster().cpuBaselines());
            more.add(first);
            turn.put(turn.cluster().withCpuBaselines(more));
        }
        List<String> lacking = lacking(turn, model, cpu);
        if (!lacking.isEmpty()) {
            turn.tell(Message.VM_CPU_REDUCED, About.of(host, vm.id()), vm.name(), turn.name(host), some(lacking));
        }
    }

    /** The VM as this host is told to start it: the baseline stands for the CPU model auto. It is never stored so. */
    public static Vm asStartedOn(StepDraft turn, Vm vm, HostId host) {
        return vm.hardware().cpuModel().equals(CpuBaseline.AUTO)
                        && of(turn, host) instanceof HostCpu cpu
                        && baseline(turn, cpu) instanceof CpuBaseline baseline
                        && baseline.on(cpu) instanceof CpuBaseline fitted
                ? vm.withHardware(vm.hardware().withCpuModel(fitted.asCpuModel(vm.nestedVirtualization())))
                : vm;
    }

    private static @Nullable CpuBaseline baseline(StepDraft turn, HostCpu cpu) {
        CpuBaseline pinned = turn.cluster().cpuBaseline(cpu.vendor());
        return pinned != null ? pinned : shared(cpu.vendor(), hostsByCpu(turn).keySet());
    }

    /** What a host with this CPU lacks of a VM's CPU model. */
    private static List<String> lacking(StepDraft turn, String model, HostCpu cpu) {
        if (CpuBaseline.named(model)) {
            return new CpuBaseline(cpu.vendor(), CpuBaseline.nameOf(model), CpuBaseline.featuresOf(model))
                    .lackingOn(cpu);
        }
        return model.equals(CpuBaseline.AUTO) && turn.cluster().cpuBaseline(cpu.vendor()) instanceof CpuBaseline pinned
                ? pinned.lackingOn(cpu)
                : List.of();
    }

    /** For each of these VMs, the hosts that would start it with less than its CPU model. They are the last choice. */
    public static Map<VmId, List<HostId>> weaker(StepDraft turn, List<PlanVm> vms) {
        Map<HostCpu, List<HostId>> cpus = hostsByCpu(turn);
        Map<String, List<HostId>> byModel = new HashMap<>();
        Map<VmId, List<HostId>> result = new HashMap<>();
        for (PlanVm planned : cpus.size() < 2 ? List.<PlanVm>of() : vms) {
            if (turn.vms().get(planned.id()) instanceof Vm vm) {
                List<HostId> hosts = byModel.computeIfAbsent(
                        vm.hardware().cpuModel(),
                        model -> cpus.entrySet().stream()
                                .filter(alike ->
                                        !lacking(turn, model, alike.getKey()).isEmpty())
                                .flatMap(alike -> alike.getValue().stream())
                                .toList());
                if (!hosts.isEmpty()) {
                    result.put(vm.id(), hosts);
                }
            }
        }
        return result;
    }

    /** The first of these names, for a sentence. */
    public static String some(List<String> names) {
        return names.size() <= MOST_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MOST_NAMES)) + " (+" + (names.size() - MOST_NAMES) + ")";
    }
}
