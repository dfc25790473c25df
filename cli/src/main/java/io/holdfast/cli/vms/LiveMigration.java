package io.holdfast.cli.vms;

import io.holdfast.api.Api;

/** What a virtual machine's own settings say of a live migration. */
public final class LiveMigration {
    private LiveMigration() {}

    public static boolean allowed(Api.Vm vm) {
        return vm.liveMigration()
                && vm.devices().isEmpty()
                && !vm.hardware().diskBus().equals("lsi")
                && !vm.hardware().diskBuses().containsValue("lsi")
                && vm.disks().stream().noneMatch(LiveMigration::shared);
    }

    static boolean shared(Api.Disk disk) {
        return disk.hasSharing() && !disk.sharing().equals("none");
    }
}
