package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.walk.Guest;
import io.holdfast.cli.walk.Sight;
import io.holdfast.cli.walk.WalkFailure;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Model.Vm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the model with the manager's records, with the hosts' processes, and with what each running guest sees. */
final class Checking implements AutoCloseable {
    /** A guest's network must be back within 15 s; later where the hosts are emulated. */
    private static final int NETWORK_WAITS_PER_PATIENCE = 6;

    private static final long PING_EVERY_MILLIS = 100;

    private final Site site;
    private final Ledger ledger;
    private final View view;
    private final Comparison comparison;
    private final Map<Integer, Guest> guests = new HashMap<>();

    Checking(Site site, Ledger ledger, View view) {
        this.site = site;
        this.ledger = ledger;
        this.view = view;
        comparison = new Comparison(ledger);
    }

    /** What differs. @throws LabException when something does not come to rest */
    List<String> differences(Model model) {
        List<String> found = new ArrayList<>();
        Map<String, Vm> macs = new HashMap<>();
        for (Vm vm : model.vms().values()) {
            JsonNode record = view.awaitState(vm.key(), vm.running());
            ledger.learn(vm, record);
            records(vm, record, found);
            for (String mac : record.path("nics").findValuesAsText("mac")) {
                Vm other = macs.put(mac, vm);
                if (other != null) {
                    found.add(Words.of(vm) + " and " + Words.of(other) + " both have the MAC address " + mac);
                }
            }
        }
        processes(model, found);
        for (Vm vm : model.vms().values()) {
            if (vm.running()) {
                found.addAll(sight(vm));
            } else if (guests.containsKey(vm.key())) {
                guests.remove(vm.key()).close();
            }
        }
        leftovers(model);
        return found;
    }

    /** What this running guest sees otherwise. */
    List<String> sight(Vm vm) {
        try {
            Sight sight = guest(vm).look();
            long limit = System.nanoTime() + site.patienceMillis() / NETWORK_WAITS_PER_PATIENCE * 1_000_000;
            while (comparison.awaitsNetwork(vm, sight) && System.nanoTime() < limit) {
                Waiting.pause(PING_EVERY_MILLIS);
                sight = guest(vm).look();
            }
            return comparison.differences(vm, sight);
        } catch (WalkFailure silent) {
            return List.of(Words.of(vm) + ": " + silent.getMessage());
        }
    }

    private void records(Vm vm, JsonNode record, List<String> found) {
        if (!record.path("name").asText().equals(vm.name())) {
            found.add(Words.of(vm) + " is called " + record.path("name").asText());
        }
        for (JsonNode listed : record.path("disks")) {
            String datastore = listed.at("/datastore/name").asText();
            vm.disks().stream()
                    .filter(disk -> disk.bytes() == listed.path("sizeBytes").asLong())
                    .filter(disk -> !site.datastores().get(disk.datastore()).equals(datastore))
                    .forEach(disk -> found.add(Words.of(vm) + " has disk " + disk.key() + " on " + datastore));
        }
        Set<String> snapshots = view.awaitSnapshots(vm.key()).stream()
                .map(one -> one.path("id").asText())
                .collect(Collectors.toSet());
        Set<String> wanted = vm.snapshots().keySet().stream().map(ledger::id).collect(Collectors.toSet());
        if (!snapshots.equals(wanted)) {
            found.add(Words.of(vm) + " has the snapshots " + snapshots + ", but must have " + wanted);
        }
    }

    private void processes(Model model, List<String> found) {
        List<String> qemus =
                site.hosts().stream().flatMap(host -> site.qemus(host).stream()).toList();
        for (Vm vm : model.vms().values()) {
            long count = view.processes(vm.key(), qemus);
            if (count != (vm.running() ? 1 : 0)) {
                found.add(Words.of(vm) + (vm.running() ? " runs" : " is stopped") + ", and has " + count
                        + " QEMU processes");
            }
        }
    }

    /** The walk deletes each volume that it has no use for. */
    private void leftovers(Model model) {
        Set<String> ids = model.vms().keySet().stream().map(ledger::id).collect(Collectors.toSet());
        view.await(
                () -> view.volumes().stream()
                        .filter(volume -> !View.isOfImage(volume)
                                && volume.path("vms").findValuesAsText("id").stream()
                                        .noneMatch(ids::contains))
                        .toList(),
                List::isEmpty,
                "volumes are left over");
    }

    /** Has the guest do the write. */
    void write(Vm vm, Step.Write write) {
        guest(vm).write(vm.disk(write.disk()).mebibytes(), write.spot(), write.stamp());
        if (vm.hardware().uefi()) {
            guest(vm).setVariable(write.stamp());
        }
    }

    Guest guest(Vm vm) {
        return guests.computeIfAbsent(vm.key(), key -> Guests.of(site, view.path(key)));
    }

    @Override
    public void close() {
        guests.values().forEach(Guest::close);
    }
}
