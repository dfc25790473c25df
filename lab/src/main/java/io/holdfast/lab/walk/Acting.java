package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Model.Disk;
import io.holdfast.lab.walk.Model.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Does the steps as a user would: over REST, and by the command line where that has a mind of its own. Each job returns
 * when the product says that its work is done.
 */
final class Acting {
    static final String IMAGE = "walk-guest";
    static final String TEMPLATE = "template-";
    private static final String BACKUPS = "/backup-repositories/" + Site.REPOSITORY + "/backups/";

    /** A save of firmware gets 3 s, after which the product raises an alarm; more where the hosts are emulated. */
    static final int SAVES_PER_PATIENCE = 30;

    private final Site site;
    private final ManagerClient api;
    private final Ledger ledger;
    private final View view;
    private final Slipping slipping;

    Acting(Site site, Ledger ledger, View view, Checking checking) {
        this.site = site;
        this.ledger = ledger;
        this.view = view;
        api = site.client();
        slipping = new Slipping(site, ledger, view, checking, this::job);
    }

    /** @param model as it is before the step */
    Job job(Model model, Step step) {
        int vm = step.vm();
        Job job = new Job();
        return switch (step) {
            case Step.Create create -> create(create);
            case Step.FromTemplate create -> fromTemplate(model.template(create.template()), create);
            case Step.Start _ -> job.ask(() -> act(vm, "start", Map.of())).then(() -> view.awaitState(vm, true));
            case Step.Stop stop ->
                job.ask(() -> act(vm, "stop", stop.force() ? Map.of("force", true) : Map.of("kill", false)))
                        .then(() -> view.awaitState(vm, false))
                        .then(() -> ledger.restarted.add(vm));
            case Step.Rename rename -> job.ask(() -> rename(vm, rename.name()));
            case Step.ReuseName reuse ->
                job.ask(() -> rename(reuse.former(), reuse.spare()))
                        .ask(() -> rename(vm, model.vm(reuse.former()).name()));
            case Step.PlugDisk plug -> {
                String datastore = datastore(model.vm(vm).disks().getFirst().datastore());
                Map<String, ?> disk = Map.of("datastore", datastore, "sizeBytes", (long) plug.mebibytes() << 20);
                yield job.ask(() -> api.post(view.path(vm) + "/disks", disk));
            }
            case Step.UnplugDisk unplug -> {
                String volume = view.volume(vm, unplug.disk());
                yield job.ask(() -> unplugDisk(vm, unplug.disk())).ask(() -> api.delete(volume));
            }
            case Step.PlugCard _ -> job.ask(() -> api.post(view.path(vm) + "/nics", Map.of("network", site.network())));
            case Step.UnplugCard unplug ->
                job.ask(() -> api.delete(view.path(vm) + "/nics/" + ledger.device(vm, unplug.card())));
            case Step.Resize resize ->
                job.ask(() -> api.post(
                        view.volume(vm, resize.disk()) + "/actions/resize",
                        Map.of("sizeBytes", (long) resize.mebibytes() << 20)));
            case Step.Snapshot take -> takeSnapshot(vm, take.snapshot());
            case Step.DeleteSnapshot delete ->
                job.ask(() -> api.delete(snapshot(vm, delete.snapshot()))).then(() -> view.awaitSnapshots(vm));
            case Step.Revert revert -> {
                List<JsonNode> before = view.volumesOf(vm);
                yield job.ask(() -> api.post(snapshot(vm, revert.snapshot()) + "/actions/revert", Map.of()))
                        .then(() -> view.awaitSnapshots(vm))
                        .ask(() -> view.unused(before).forEach(detached -> api.delete("/volumes/" + id(detached))));
            }
            case Step.Clone clone -> clone(clone);
            case Step.Template make ->
                job.ask(() -> site.type("vm template " + ledger.id(vm) + " " + template(make.template())));
            case Step.Move move -> move(move);
            case Step.MoveDisk move -> moveDisk(move);
            case Step.Backup backup -> backup(model.vm(vm), backup.backup());
            case Step.Restore restore -> restore(restore).then(view::awaitSwitches);
            case Step.RestoreDisk restore -> restoreDisk(model, restore);
            case Step.Delete _ -> delete(model.vm(vm));
            case Step.Maintenance _ -> maintenance(model, view.host(vm));
            case Step.PowerCut _ -> powerCut(model, view.host(vm));
            case Step.Remount remount -> job.then(() -> slipping.remount(model, remount));
            case Step.RestartNetworking _ ->
                job.then(() -> site.mistakes().restartNetworking(view.host(vm), true, true));
            case Step.BreakNetworking wrong -> job.then(() -> slipping.breakNetworking(model, wrong));
            case Step.Leap leap -> job.then(() -> slipping.leap(leap));
            case Step.Guard _ -> job.then(() -> slipping.guard(model.vm(vm)));
            case Step.ChangeSwitch _ -> job.then(slipping::changeSwitch);
            case Step.Playbook playbook -> job.then(() -> slipping.playbook(model.vm(vm), playbook));
            case Step.Forbidden forbidden -> job.then(() -> requireRefusal(job(model, forbidden.step())));
            case Step.Write _ -> throw new IllegalArgumentException("only a guest writes");
        };
    }

    private static void requireRefusal(Job job) {
        try {
            job.run();
        } catch (Job.Refused _) {
            if (!job.begun()) {
                return;
            }
        }
        throw new LabException("it was accepted");
    }

    private Job create(Step.Create create) {
        Model.Hardware hardware = create.hardware();
        Map<String, ?> disk = Map.of(
                "datastore",
                datastore(create.datastore()),
                "image",
                IMAGE,
                "sizeBytes",
                (long) create.mebibytes() << 20);
        Map<String, ?> body = Map.ofEntries(
                Map.entry("name", create.name()),
                Map.entry("cpuCores", 1),
                Map.entry("memoryBytes", memoryMebibytes(hardware) << 20),
                Map.entry("disks", List.of(disk)),
                Map.entry("nics", List.of(Map.of("network", site.network()))),
                Map.entry("hardware", Map.of("firmware", hardware.firmware(), "diskBus", hardware.bus())));
        return add(create.vm(), body);
    }

    private Job clone(Step.Clone clone) {
        return add(
                clone.copy(),
                Map.of(
                        "name",
                        clone.name(),
                        "copyOf",
                        ledger.id(clone.vm()),
                        "datastore",
                        datastore(clone.datastore())));
    }

    private Job add(int vm, Map<String, ?> body) {
        JsonNode[] answer = {MissingNode.getInstance()};
        return new Job()
                .ask(() -> {
                    answer[0] = api.post("/vms", body);
                    ledger.note(vm, id(answer[0]));
                })
                .then(() -> view.awaitTask(answer[0]))
                .then(() -> view.awaitVolumes(vm));
    }

    private Job fromTemplate(Vm template, Step.FromTemplate create) {
        return typed(
                create.vm(),
                create.name(),
                "vm create " + create.name() + " --image " + template(create.template()) + " --cpu 1 --memory "
                        + memoryMebibytes(template.hardware()) + "MiB --nic " + site.network() + " --disk "
                        + datastore(create.datastore()) + ":"
                        + template.disks().getFirst().mebibytes() + "MiB");
    }

    private Job restore(Step.Restore restore) {
        String backup = restore.asked().isEmpty() ? ledger.id(restore.backup()) : restore.asked();
        return typed(
                restore.vm(),
                restore.name(),
                "vm-backup restore " + backup + " --name " + restore.name() + " --datastore "
                        + datastore(restore.datastore()) + (restore.atOnce() ? " --start-at-once" : ""));
    }

    private Job typed(int vm, String name, String command) {
        return new Job()
                .ask(() -> site.type(command))
                .then(() -> ledger.note(vm, id(api.vm(name).json())))
                .then(() -> view.awaitVolumes(vm));
    }

    private Job takeSnapshot(int vm, int snapshot) {
        String path = view.path(vm) + "/snapshots";
        String name = "s" + snapshot;
        return new Job()
                .ask(() -> {
                    view.await(() -> deleteRemains(path, name), String::isEmpty, "an unfinished snapshot does not go");
                    ledger.note(snapshot, id(api.post(path, Map.of("name", name))));
                })
                .then(() -> view.awaitSnapshots(vm));
    }

    /** A snapshot that broke off keeps its name until it is deleted. Gives what is still in the way. */
    private String deleteRemains(String snapshots, String name) {
        if (!api.get(snapshots).findValuesAsText("name").contains(name)) {
            return "";
        }
        try {
            api.delete(snapshots + "/" + name);
            return name;
        } catch (LabException notNow) {
            return String.valueOf(notNow.getMessage());
        }
    }

    private Job move(Step.Move move) {
        int vm = move.vm();
        String[] target = {""};
        return new Job()
                .ask(() -> {
                    target[0] = view.nextHost(vm);
                    act(vm, "move", Map.of("host", target[0], "live", move.live()));
                    if (!move.live()) {
                        ledger.restarted.add(vm);
                    }
                })
                .then(() -> {
                    JsonNode ended = view.await(
                            () -> view.vm(vm),
                            now -> !now.hasNonNull("move")
                                    && !now.hasNonNull("recovery")
                                    && now.path("state").asText().matches("running|stopped"),
                            "the move does not end");
                    if (view.processes(vm, site.qemus(target[0])) != 1) {
                        throw new Job.BrokenOff("the VM has not arrived on " + target[0] + ": " + ended);
                    }
                });
    }

    private Job moveDisk(Step.MoveDisk move) {
        List<JsonNode> before = view.volumesOf(move.vm());
        return new Job()
                .ask(() -> {
                    deleteFailedMoves();
                    site.type("volume move " + ledger.id(move.vm()) + " " + ledger.device(move.vm(), move.disk())
                            + " --datastore " + datastore(move.datastore()));
                })
                // The first disk takes the firmware's volume along.
                .ask(() -> view.unused(before).forEach(old -> api.delete("/volumes/" + id(old))));
    }

    /** By the manual, a move that broke off leaves its copy for a person to delete. */
    private void deleteFailedMoves() {
        view.volumes().stream()
                .filter(volume -> volume.path("vms").isEmpty()
                        && !View.isOfImage(volume)
                        && volume.path("progress").hasNonNull("failure"))
                .forEach(copy -> api.delete("/volumes/" + id(copy)));
    }

    private Job backup(Vm vm, int backup) {
        int first = vm.disks().getFirst().key();
        ledger.noteDevice(backup, first, ledger.device(vm.key(), first));
        return new Job()
                .ask(() -> ledger.note(
                        backup, id(api.post(view.path(vm.key()) + "/backups", Map.of("repository", Site.REPOSITORY)))))
                .then(() -> view.await(
                        () -> api.get("/backup-jobs/" + ledger.id(backup)),
                        // Until it reads, a change of the VM may still get into it.
                        now -> now.path("percent").asInt() > 0
                                || now.path("stage").asText().matches("done|failed"),
                        "the backup does not begin"))
                .accepted()
                .then(() -> {
                    JsonNode ended = view.await(
                            () -> api.get("/backup-jobs/" + ledger.id(backup)),
                            now -> now.path("stage").asText().matches("done|failed"),
                            "the backup does not end");
                    if (ended.path("stage").asText().equals("failed")) {
                        throw new Job.BrokenOff("the backup has failed: "
                                + ended.path("failure").asText());
                    }
                });
    }

    private Job restoreDisk(Model model, Step.RestoreDisk restore) {
        int vm = restore.vm();
        Disk first = model.vm(vm).disks().getFirst();
        String datastore = datastore(first.datastore());
        String old = view.volume(vm, first.key());
        String saved =
                ledger.device(restore.backup(), Rules.systemDisk(model, restore).key());
        String[] volume = {""};
        return new Job()
                .ask(() -> volume[0] = id(api.post(
                                BACKUPS + ledger.id(restore.backup()) + "/actions/restore",
                                Map.of("disk", saved, "datastore", datastore))
                        .at("/volumes/0")))
                .then(() ->
                        view.await(() -> api.get("/volumes/" + volume[0]), View::isWhole, "the restore does not end"))
                .ask(() -> unplugDisk(vm, first.key()))
                .ask(() -> {
                    String name = api.get("/volumes/" + volume[0]).path("name").asText();
                    String place = ledger.device(vm, first.key());
                    api.post(
                            view.path(vm) + "/disks",
                            Map.of("datastore", datastore, "volume", name, "replaces", place));
                })
                .ask(() -> api.delete(old));
    }

    private Job delete(Vm vm) {
        Job job = new Job().ask(() -> api.delete(view.path(vm.key()) + "?keepFirmware=false"));
        for (Disk disk : vm.disks()) {
            String volume = view.volume(vm.key(), disk.key());
            job.ask(() -> api.delete(volume));
        }
        return job;
    }

    private Job maintenance(Model model, String host) {
        String path = "/hosts/" + host;
        return new Job()
                .ask(() -> api.post(path + "/actions/maintenance", Map.of("enabled", true)))
                .then(() -> view.await(
                        () -> api.get(path).path("work"),
                        work -> work.path("empty").asBoolean(),
                        host + " does not become empty"))
                .then(() -> {
                    if (!guestsOn(model, host).isEmpty()) {
                        throw new LabException(host + " is called empty, but runs " + site.qemus(host));
                    }
                })
                .ask(() -> api.post(path + "/actions/maintenance", Map.of("enabled", false)))
                .then(() ->
                        view.await(() -> api.get(path), now -> !now.hasNonNull("work"), "the VMs do not come back"));
    }

    private Job powerCut(Model model, String host) {
        List<Integer> hit = new ArrayList<>();
        return new Job()
                .then(() -> {
                    hit.addAll(expectRestarts(model, host));
                    site.powerCut(host);
                })
                .then(() -> hit.forEach(vm -> view.await(
                        () -> view.vm(vm),
                        now -> now.path("state").asText().matches("running|stopped")
                                && !now.at("/host/name").asText().equals(host),
                        "a VM is stranded beside a healthy host")))
                .then(() -> site.powerOn(host));
    }

    /** Before that host dies. Gives its guests. */
    List<Integer> expectRestarts(Model model, String host) {
        List<Integer> hit = guestsOn(model, host);
        // By the manual, a host that dies loses the changes of its guests' firmware that it is still saving.
        if (hit.stream().anyMatch(vm -> model.vm(vm).hardware().uefi())) {
            Waiting.pause(site.patienceMillis() / SAVES_PER_PATIENCE);
        }
        ledger.restarted.addAll(hit);
        return hit;
    }

    private List<Integer> guestsOn(Model model, String host) {
        List<String> qemus = site.qemus(host);
        return model.vms().values().stream()
                .filter(vm -> ledger.knows(vm.key()) && view.processes(vm.key(), qemus) > 0)
                .map(Vm::key)
                .toList();
    }

    private void act(int vm, String action, Map<String, ?> body) {
        api.post(view.path(vm) + "/actions/" + action, body);
    }

    private void rename(int vm, String name) {
        api.patch(view.path(vm), Map.of("name", name));
    }

    private void unplugDisk(int vm, int disk) {
        api.delete(view.path(vm) + "/disks/" + ledger.device(vm, disk));
    }

    private String snapshot(int vm, int snapshot) {
        return view.path(vm) + "/snapshots/" + ledger.id(snapshot);
    }

    static String template(int key) {
        return TEMPLATE + key;
    }

    private String datastore(int number) {
        return site.datastores().get(number);
    }

    private static int memoryMebibytes(Model.Hardware hardware) {
        return hardware.uefi() ? 96 : 16;
    }

    private static String id(JsonNode made) {
        return made.path("id").asText();
    }
}
