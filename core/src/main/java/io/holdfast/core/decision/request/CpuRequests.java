package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Tuning;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Requests about the cluster's CPU baseline, and the limit of a VM's cores. */
final class CpuRequests {
    private CpuRequests() {}

    /** A host that is away counts with the CPU that it last told. */
    static @Nullable Rejected raise(StepDraft turn, Request.RaiseCpuBaseline request) {
        List<HostId> untold = ClusterCpus.untold(turn);
        if (!untold.isEmpty()) {
            String names = ClusterCpus.some(untold.stream().map(turn::name).toList());
            return reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_CPU_UNTOLD, names);
        }
        Map<HostCpu, List<HostId>> cpus = ClusterCpus.hostsByCpu(turn);
        for (var alike : cpus.entrySet()) {
            CpuBaseline pinned = turn.cluster().cpuBaseline(alike.getKey().vendor());
            List<String> lost = pinned == null ? List.of() : pinned.lackingOn(alike.getKey());
            if (!lost.isEmpty() && !request.allowLower()) {
                String host = turn.name(alike.getValue().getFirst());
                return reject(
                        Rejected.Code.CONFLICT, "allowLower", Refusal.REJECT_CPU_LOWER, host, ClusterCpus.some(lost));
            }
        }
        turn.put(turn.cluster()
                .withCpuBaselines(ClusterCpus.vendors(cpus.keySet()).stream()
                        .map(vendor -> ClusterCpus.shared(vendor, cpus.keySet()))
                        .filter(Objects::nonNull)
                        .toList()));
        if (request.allVms()) {
            turn.vms().values().forEach(vm -> followBaseline(turn, vm));
        }
        return null;
    }

    private static void followBaseline(StepDraft turn, Vm vm) {
        Vm later = vm.atNextStart();
        if (!later.hardware().cpuModel().equals(CpuBaseline.AUTO)) {
            Vm following = later.withHardware(later.hardware().withCpuModel(CpuBaseline.AUTO));
            turn.put(turn.live(vm.id()) == null ? following : following.waitingFor(vm));
        }
    }

    /**
     * Libvirt starts no guest with more cores, unless it has an IOMMU.
     *
     * @param before null for a new VM. An older version took more, and such a VM can still be changed otherwise
     */
    static @Nullable Rejected cores(Vm vm, @Nullable Vm before) {
        return before != null && before.atNextStart().cpuCores() == vm.cpuCores()
                ? null
                : Validation.range("cpuCores", vm.cpuCores(), 1, Tuning.MOST_CPU_CORES);
    }
}
