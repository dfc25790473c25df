package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.crosscluster.GuestWish;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.frame.tasks.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a person has asked for. It is kept in the references of the task.
 *
 * @param vms the subject of the task, and then those that are tied to it; empty: the subject is no VM
 * @param datastore its id; empty: the one with the most free space
 * @param networks the target's network for each of the source's that has another name there
 */
record Order(
        List<VmId> vms,
        ClusterId target,
        String datastore,
        boolean discardsMemory,
        Map<String, String> networks,
        GuestWish guest) {
    private static final int FIXED_REFERENCES = 4;

    /** In a pair of references, this marks a VM. No network has that name. */
    private static final String PARTNER = "+";

    static Order of(Task task) {
        return of(task, task.references());
    }

    static Order of(Task task, List<String> said) {
        List<VmId> vms = new ArrayList<>();
        if (task.subject().type().equals("vm")) {
            vms.add(new VmId(task.subject().id()));
        }
        Map<String, String> networks = new TreeMap<>();
        for (int at = FIXED_REFERENCES; at < said.size(); at += 2) {
            if (said.get(at).equals(PARTNER)) {
                vms.add(new VmId(said.get(at + 1)));
            } else {
                networks.put(said.get(at), said.get(at + 1));
            }
        }
        return new Order(
                vms,
                new ClusterId(said.get(0)),
                said.get(1),
                Boolean.parseBoolean(said.get(2)),
                networks,
                GuestWish.valueOf(said.get(3)));
    }

    Order forVms(List<VmId> some) {
        return new Order(some, target, datastore, discardsMemory, networks, guest);
    }

    Order withGuest(GuestWish wish) {
        return new Order(vms, target, datastore, discardsMemory, networks, wish);
    }

    Object[] references() {
        List<Object> all = new ArrayList<>(List.of(target.value(), datastore, discardsMemory, guest.name()));
        new TreeMap<>(networks).forEach((from, to) -> all.addAll(List.of(from, to)));
        vms.stream().skip(1).forEach(vm -> all.addAll(List.of(PARTNER, vm.value())));
        return all.toArray();
    }
}
