package io.holdfast.lab.walk;

import io.holdfast.lab.walk.Model.Vm;

/** A step as a person reads it. A VM is written with its key, for names change: {@code shop#30} was made in step 3. */
final class Words {
    private Words() {}

    static String of(Vm vm) {
        return vm.name() + "#" + vm.key();
    }

    /** @param model as it is before the step */
    static String of(Model model, Step step) {
        Vm known = model.vms().get(step.vm());
        String vm = known == null ? "" : (known.running() ? "running " : "stopped ") + of(known);
        return switch (step) {
            case Step.Create it ->
                "create " + made(it.name(), it.vm(), it.datastore()) + " with "
                        + it.hardware().firmware() + ", " + it.hardware().bus() + ", " + it.mebibytes() + " MiB";
            case Step.FromTemplate it ->
                "create " + made(it.name(), it.vm(), it.datastore()) + " of template " + it.template();
            case Step.Start _ -> "start " + vm;
            case Step.Stop it -> (it.force() ? "power off " : "shut down ") + vm;
            case Step.Rename it -> "rename " + vm + " to " + it.name();
            case Step.ReuseName it ->
                "rename " + of(model.vm(it.former())) + " to " + it.spare() + ", and give its name to " + vm;
            case Step.PlugDisk it -> "plug disk " + it.disk() + " of " + it.mebibytes() + " MiB into " + vm;
            case Step.UnplugDisk it -> "unplug disk " + it.disk() + " of " + vm;
            case Step.PlugCard it -> "plug card " + it.card() + " into " + vm;
            case Step.UnplugCard it -> "unplug card " + it.card() + " of " + vm;
            case Step.Resize it -> "resize disk " + it.disk() + " of " + vm + " to " + it.mebibytes() + " MiB";
            case Step.Snapshot it -> "take snapshot " + it.snapshot() + " of " + vm;
            case Step.DeleteSnapshot it -> "delete snapshot " + it.snapshot() + " of " + vm;
            case Step.Revert it -> "revert " + vm + " to snapshot " + it.snapshot();
            case Step.Clone it -> "clone " + vm + " as " + made(it.name(), it.copy(), it.datastore());
            case Step.Template it -> "make template " + it.template() + " of " + vm;
            case Step.Move it -> "move " + vm + (it.live() ? " live" : " cold");
            case Step.MoveDisk it ->
                "move disk " + it.disk() + " of " + vm + " to " + Site.DATASTORES.get(it.datastore());
            case Step.Backup it -> "make backup " + it.backup() + " of " + vm;
            case Step.Restore it ->
                "restore backup " + it.backup() + (it.asked().isEmpty() ? "" : " by the name " + it.asked()) + " as "
                        + made(it.name(), it.vm(), it.datastore()) + (it.atOnce() ? ", and start it at once" : "");
            case Step.RestoreDisk it -> "replace the first disk of " + vm + " by that of backup " + it.backup();
            case Step.Delete _ -> "delete " + vm;
            case Step.Maintenance _ -> "maintenance of the host of " + vm;
            case Step.PowerCut _ -> "power cut of the host of " + vm;
            case Step.Remount it ->
                "the next host mounts an old copy of "
                        + Site.DATASTORES.get(
                                model.vm(it.vm()).disk(it.write().disk()).datastore())
                        + "; move " + vm + (it.live() ? " live" : " cold") + ", and restart it";
            case Step.RestartNetworking _ -> "restart networking on the host of " + vm;
            case Step.BreakNetworking it ->
                "the next host loses " + (it.bridge() ? "the uplink of its bridge" : "its bridge") + "; move " + vm;
            case Step.Leap it ->
                (it.days() == 0
                                ? "the manager's clock is right again"
                                : "the manager's clock leaps by " + it.days() + " days")
                        + (it.restart() ? ", and the manager restarts" : "");
            case Step.Guard _ -> "give " + vm + " a firewall rule";
            case Step.ChangeSwitch _ -> "change the switch";
            case Step.Playbook it -> of(model, it.byHand()) + " by hand, and run its playbook";
            case Step.Forbidden it -> "must be refused: " + of(model, it.step());
            case Step.Write it -> vm + " writes to disk " + it.disk();
        };
    }

    private static String made(String name, int key, int datastore) {
        return name + "#" + key + " on " + Site.DATASTORES.get(datastore);
    }
}
