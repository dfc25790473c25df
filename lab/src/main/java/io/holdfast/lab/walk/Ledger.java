package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.walk.Model.Disk;
import io.holdfast.lab.walk.Model.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The ids and MAC addresses that the manager has given to the things of the model. */
final class Ledger {
    private final Map<Integer, String> ids = new ConcurrentHashMap<>();
    private final Map<List<Integer>, String> devices = new ConcurrentHashMap<>();

    /** VMs whose guests may have booted since they were last seen. */
    final Set<Integer> restarted = ConcurrentHashMap.newKeySet();

    /** Of a VM, a snapshot or a backup. */
    String id(int key) {
        return known(ids.get(key), key);
    }

    boolean knows(int key) {
        return ids.containsKey(key);
    }

    void note(int key, String id) {
        ids.put(key, id);
    }

    /** The id of a disk, or the MAC address of a card, in a VM or in a backup. */
    String device(int owner, int key) {
        return known(devices.get(List.of(owner, key)), key);
    }

    void noteDevice(int owner, int key, String id) {
        devices.put(List.of(owner, key), id);
    }

    /**
     * Learns the devices that are new: disks by their sizes, cards by their order.
     *
     * @throws LabException the record has other devices than the model
     */
    void learn(Vm vm, JsonNode record) {
        List<Long> sizes = record.path("disks")
                .valueStream()
                .map(disk -> disk.path("sizeBytes").asLong())
                .toList();
        List<Long> wanted = vm.disks().stream().map(Disk::bytes).toList();
        List<String> macs = new ArrayList<>(record.path("nics").findValuesAsText("mac"));
        if (sizes.size() != wanted.size()
                || !sizes.containsAll(wanted)
                || macs.size() != vm.cards().size()) {
            throw new LabException(Words.of(vm) + " must have disks of " + wanted + " bytes and "
                    + vm.cards().size() + " cards, but the manager lists " + sizes + " and " + macs);
        }
        for (Disk disk : vm.disks()) {
            JsonNode listed = record.path("disks").path(sizes.indexOf(disk.bytes()));
            noteDevice(vm.key(), disk.key(), listed.path("id").asText());
        }
        vm.cards().forEach(card -> macs.remove(devices.getOrDefault(List.of(vm.key(), card.key()), "")));
        vm.cards().forEach(card -> devices.computeIfAbsent(List.of(vm.key(), card.key()), _ -> macs.removeFirst()));
    }

    private static String known(@Nullable String id, int key) {
        if (id == null) {
            throw new IllegalStateException("the walk has no id for its key " + key);
        }
        return id;
    }
}
