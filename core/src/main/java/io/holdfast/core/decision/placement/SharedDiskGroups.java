package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which VMs have shared disks in common. */
public final class SharedDiskGroups {
    private record Place(DatastoreId datastore, String volume) {}

    private SharedDiskGroups() {}

    /** The members of each shared disk that has several, by id. A group within another one is left out. */
    public static List<List<VmId>> of(StoredState stored) {
        Map<Place, List<VmId>> members = new LinkedHashMap<>();
        for (Vm vm : stored.sharing().values()) {
            for (Disk disk : vm.disks()) {
                if (disk.shared()) {
                    members.computeIfAbsent(new Place(disk.datastore(), disk.volume()), _ -> new ArrayList<>())
                            .add(vm.id());
                }
            }
        }
        List<List<VmId>> groups = members.values().stream()
                .filter(group -> group.size() > 1)
                .distinct()
                .toList();
        return groups.stream()
                .filter(group ->
                        groups.stream().noneMatch(other -> other.size() > group.size() && other.containsAll(group)))
                .toList();
    }

    /** Two of its VMs run where it would keep them apart. */
    public static boolean meet(StepDraft turn, Rule.Apart rule) {
        Set<HostId> hosts = new HashSet<>();
        return rule.vms().stream()
                .anyMatch(vm -> turn.live(vm) instanceof Placement run
                        && !hosts.add(rule.near(run.host()).getFirst()));
    }
}
