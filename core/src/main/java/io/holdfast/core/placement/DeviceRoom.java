package io.holdfast.core.placement;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The free devices of each host during one plan. Hosts and units have the indices of the {@link Board}. */
final class DeviceRoom {
    /** By unit, how many it needs of each label. */
    private final List<Map<String, Integer>> needs;
    /** By label and host. Only labels that a unit needs, so most plans have none. */
    private final Map<String, int[]> free = new HashMap<>();

    DeviceRoom(List<PlanHost> hosts, List<List<PlanVm>> units) {
        needs = units.stream().map(DeviceRoom::needs).toList();
        for (Map<String, Integer> need : needs) {
            for (String label : need.keySet()) {
                free.computeIfAbsent(
                        label,
                        _ -> hosts.stream()
                                .mapToInt(host -> host.devices().getOrDefault(label, 0))
                                .toArray());
            }
        }
    }

    /** A copy. */
    DeviceRoom(DeviceRoom other) {
        needs = other.needs;
        other.free.forEach((label, counts) -> free.put(label, counts.clone()));
    }

    private static Map<String, Integer> needs(List<PlanVm> unit) {
        Map<String, Integer> need = Map.of();
        for (PlanVm vm : unit) {
            for (String label : vm.devices()) {
                need = need.isEmpty() ? new TreeMap<>() : need;
                need.merge(label, 1, Integer::sum);
            }
        }
        return need;
    }

    boolean neededBy(int unit) {
        return !free.isEmpty() && !needs.get(unit).isEmpty();
    }

    boolean fits(int unit, int host) {
        return !neededBy(unit) || has(host, needs.get(unit));
    }

    private boolean has(int host, Map<String, Integer> need) {
        return need.entrySet().stream()
                .allMatch(label -> label.getValue() <= Objects.requireNonNull(free.get(label.getKey()))[host]);
    }

    /** The unit comes to the host ({@code sign} 1), or leaves it (-1). */
    void move(int unit, int host, int sign) {
        if (neededBy(unit)) {
            needs.get(unit).forEach((label, count) -> Objects.requireNonNull(free.get(label))[host] -= sign * count);
        }
    }

    /** How many of these hosts the other units can close to this one at most, by taking their devices. */
    int closable(int unit, List<Integer> units, int[] hosts) {
        Map<String, Integer> all = new HashMap<>(needs.get(unit));
        int rivals = 0;
        for (int other : units) {
            if (other != unit
                    && !Collections.disjoint(all.keySet(), needs.get(other).keySet())) {
                all.replaceAll((label, count) -> count + needs.get(other).getOrDefault(label, 0));
                rivals++;
            }
        }
        return (int) IntStream.of(hosts)
                .filter(host -> !has(host, all))
                .limit(rivals)
                .count();
    }
}
