package io.holdfast.lab.walk;

import io.holdfast.cli.walk.Guest;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.walk.Model.Disk;
import io.holdfast.lab.walk.Model.Vm;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does given steps with the walk's model and checks. A difference throws a {@link LabException}. */
final class CheckedSteps implements AutoCloseable {
    static final Model.Hardware BIOS = new Model.Hardware(false, true);

    /** The devices of a new VM take the keys after its own. */
    private static final int KEYS = 10;

    final ConfinedSite site;
    final View view;
    private final Ledger ledger = new Ledger();
    private final Checking checking;
    private final Acting acting;
    private Model model = Model.EMPTY;
    private int key;
    private int stamp;

    CheckedSteps(ConfinedSite site) {
        this.site = site;
        view = new View(site, ledger);
        checking = new Checking(site, ledger, view);
        acting = new Acting(site, ledger, view, checking);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new LabException(otherwise);
        }
    }

    Model model() {
        return model;
    }

    int newKey() {
        key += KEYS;
        return key;
    }

    /** The model of a stopped VM with the guest's image and one adapter. */
    Vm newVm(String name, Model.Hardware hardware) {
        Step create = new Step.Create(newKey(), name, hardware, 0, Step.SYSTEM_MEBIBYTES);
        return Rules.after(Model.EMPTY, create).vm(create.vm());
    }

    Optional<Vm> find(String name) {
        return model.vms().values().stream()
                .filter(vm -> vm.name().equals(name))
                .findFirst();
    }

    /** The VM that most features work on. If there is none, it is made, and its guest writes. */
    Vm shop(boolean running) {
        if (find("shop").isEmpty()) {
            int vm = newKey();
            take(new Step.Create(vm, "shop", BIOS, 0, Step.SYSTEM_MEBIBYTES), new Step.Start(vm));
        }
        Vm shop = find("shop").orElseThrow();
        if (shop.running() != running) {
            take(running ? new Step.Start(shop.key()) : new Step.Stop(shop.key(), false));
        }
        return model.vm(shop.key());
    }

    /** Does these steps, and checks after the last. */
    void take(Step... steps) {
        List.of(steps).forEach(this::act);
        check();
    }

    private void act(Step step) {
        acting.job(model, step).run();
        model = Rules.after(model, step);
    }

    /** Work that is no {@link Step} has made this VM, or has changed it to this. */
    void expect(Vm vm) {
        ledger.note(vm.key(), site.client().vm(vm.name()).id());
        model = model.put(vm);
        view.awaitVolumes(vm.key());
    }

    /** Compares everything with the model. Then each running guest writes to each of its disks. */
    void check() {
        List<String> found = checking.differences(model);
        require(found.isEmpty(), String.join("; ", found));
        for (Vm vm : model.vms().values()) {
            if (vm.running()) {
                vm.disks().forEach(disk -> write(vm, disk));
            }
        }
    }

    private void write(Vm vm, Disk disk) {
        int spot = 1 + ++stamp % (disk.mebibytes() - 1);
        Step.Write write = new Step.Write(vm.key(), disk.key(), spot, stamp);
        checking.write(vm, write);
        model = Rules.after(model, write);
    }

    Guest guest(int vm) {
        return checking.guest(model.vm(vm));
    }

    /** Powers these VMs off, and deletes them with their volumes. */
    void delete(int... vms) {
        for (int vm : vms) {
            if (model.vm(vm).running()) {
                act(new Step.Stop(vm, true));
            }
            site.client().delete(view.path(vm) + "?keepFirmware=false");
            model = Rules.after(model, new Step.Delete(vm));
        }
        deleteUnusedVolumes();
    }

    void deleteUnusedVolumes() {
        view.volumes().stream()
                .filter(volume -> volume.path("vms").isEmpty() && !View.isOfImage(volume) && View.isWhole(volume))
                .forEach(volume ->
                        site.client().delete("/volumes/" + volume.path("id").asText()));
    }

    /** Deletes all VMs, in whatever state a failure has left them. */
    void clear() {
        model = new Model(Map.of(), model.backups(), model.templates());
        Clearing.clear(site, view, _ -> true);
    }

    @Override
    public void close() {
        checking.close();
    }
}
