package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.walk.Model.Vm;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Does an operator's slips. While one stands, the product may turn work down, but an alarm must say why, and the guest
 * must keep its data and its network. When it is put right, the alarm must end, and the same work must succeed.
 */
final class Slipping {
    private static final String COPIES = "datastore-copies";
    private static final String STEPPED = "alarm-clock-stepped";

    private final Site site;
    private final ManagerClient api;
    private final Ledger ledger;
    private final View view;
    private final Checking checking;
    private final BiFunction<Model, Step, Job> jobs;

    Slipping(Site site, Ledger ledger, View view, Checking checking, BiFunction<Model, Step, Job> jobs) {
        this.site = site;
        this.ledger = ledger;
        this.view = view;
        this.checking = checking;
        this.jobs = jobs;
        api = site.client();
    }

    void remount(Model before, Step.Remount step) {
        Model model = Rules.after(before, step);
        Vm vm = model.vm(step.vm());
        String datastore = site.datastores().get(vm.disk(step.write().disk()).datastore());
        String host = view.nextHost(vm.key());
        Predicate<String> alarm = text -> text.contains(COPIES) && text.contains(datastore);
        site.mistakes().copy(datastore);
        checking.write(vm, step.write());
        site.mistakes().mountCopy(host, datastore);
        try {
            tryMove(model, new Step.Move(vm.key(), step.live()));
            awaitAlarm(alarm, host + " sees a copy of " + datastore);
            jobs.apply(model, new Step.Stop(vm.key(), true)).run();
            jobs.apply(model, new Step.Start(vm.key())).run();
            requireWell(vm);
        } finally {
            site.mistakes().unmountCopy(host, datastore);
        }
        moveAfterMend(model, vm, host, alarm);
    }

    /** The guests of that host have the alarm for an answer. They must have their network again afterwards. */
    void breakNetworking(Model model, Step.BreakNetworking step) {
        Vm vm = model.vm(step.vm());
        String host = view.nextHost(vm.key());
        Predicate<String> alarm = text -> text.contains(Site.Mistakes.BRIDGE) && text.contains(host);
        site.mistakes().restartNetworking(host, step.bridge(), false);
        try {
            tryMove(model, new Step.Move(vm.key(), true));
            awaitAlarm(alarm, "the bridge of " + host + " leads nowhere");
        } finally {
            site.mistakes().restartNetworking(host, true, true);
        }
        moveAfterMend(model, vm, host, alarm);
    }

    /** At once, as maintenance or balancing might: the product has had no time to notice the slip. */
    private void tryMove(Model model, Step.Move move) {
        try {
            jobs.apply(model, move).run();
        } catch (Job.Refused | Job.BrokenOff _) {
            view.awaitState(move.vm(), true);
        }
        requireWell(model.vm(move.vm()));
    }

    private void moveAfterMend(Model model, Vm vm, String host, Predicate<String> alarm) {
        awaitEnd(alarm);
        model.vms().values().forEach(one -> view.awaitState(one.key(), one.running()));
        if (!view.host(vm.key()).equals(host)) {
            view.await(
                    () -> api.items(view.path(vm.key()) + "/move-targets"),
                    targets -> targets.stream().allMatch(one -> one.path("fits").asBoolean()),
                    host + " takes no VM, though it is put right");
            jobs.apply(model, new Step.Move(vm.key(), true)).run();
        }
    }

    private void requireWell(Vm vm) {
        List<String> found = checking.sight(vm);
        if (!found.isEmpty()) {
            throw new LabException(String.join("; ", found) + ", on " + view.host(vm.key()));
        }
    }

    private void awaitAlarm(Predicate<String> alarm, String fault) {
        view.await(view::alarms, all -> all.stream().anyMatch(alarm), "no alarm says that " + fault);
    }

    private void awaitEnd(Predicate<String> alarm) {
        view.await(view::alarms, all -> all.stream().noneMatch(alarm), "an alarm outlasts its cause");
    }

    /** Certificates are judged and renewed when an agent connects, so each leap has one connect. */
    void leap(Step.Leap leap) {
        site.mistakes().setClock(leap.days());
        if (leap.restart()) {
            site.mistakes().restartManager();
        }
        Predicate<String> alarm = text -> text.startsWith(leap.restart() ? "alarm-clock" : STEPPED);
        if (leap.days() == 0) {
            awaitEnd(alarm);
        } else {
            awaitAlarm(alarm, "the manager's clock is wrong");
        }
        if (!leap.restart() && site.storage() != Site.Storage.SAN) {
            site.mistakes().restartAgent(site.hosts().getFirst());
        }
    }

    void guard(Vm vm) {
        site.addSwitch();
        if (!vm.onPortGroup()) {
            api.post(view.path(vm.key()) + "/nics", Map.of("network", Site.PORT_GROUP));
        }
        portGroup("add-rule", "deny out --remote " + Site.GUARDED + " --vm " + ledger.id(vm.key()));
    }

    /** The port group has a rule for all that no guest meets, or has it no more. */
    void changeSwitch() {
        List<JsonNode> rules = api.get(Site.SWITCHES + "/" + Site.SWITCH)
                .at("/definition/portGroups/0/firewall")
                .valueStream()
                .toList();
        int index = rules.stream()
                .map(rule -> rule.path("protocol").asText())
                .toList()
                .indexOf("tcp");
        if (index < 0) {
            portGroup("add-rule", "deny in --protocol tcp --ports 23");
        } else {
            portGroup("remove-rule", String.valueOf(index + 1));
        }
    }

    private void portGroup(String verb, String rest) {
        site.type("port-group " + verb + " " + Site.SWITCH + " " + Site.PORT_GROUP + " " + rest);
        view.awaitSwitches();
    }

    /** Whatever the change by hand leaves behind stays until the playbook has run. */
    void playbook(Vm vm, Step.Playbook step) {
        JsonNode volume = api.get(view.volume(vm.key(), step.disk()));
        String tasks = """
                - holdfast.cluster.vm_disk: {vm: %s, name: %s, datastore: %s}
                - holdfast.cluster.vm: {name: %1$s, state: started}
                """.formatted(
                        vm.name(),
                        volume.path("name").asText(),
                        volume.at("/datastore/name").asText());
        List<JsonNode> before = view.volumesOf(vm.key());
        String disk = ledger.device(vm.key(), step.disk());
        if (step.byHand() instanceof Step.MoveDisk move) {
            site.type("volume move " + vm.name() + " " + disk + " --datastore "
                    + site.datastores().get(move.datastore()));
        } else {
            site.type("vm unplug " + vm.name() + " " + disk);
        }
        site.play(tasks);
        view.unused(before)
                .forEach(old -> api.delete("/volumes/" + old.path("id").asText()));
    }
}
