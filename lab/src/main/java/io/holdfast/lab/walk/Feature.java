package io.holdfast.lab.walk;

import java.util.Locale;
import java.util.function.Consumer;

/** What a {@link FeatureWalk} does, in this order. Neighbours share a running VM, because a start is slow there. */
enum Feature {
    NFS(VmFeatures::firstVm),
    HOT_PLUG(VmFeatures::hotPlug),
    RESIZE(VmFeatures::resize),
    STORAGE_MIGRATION(VmFeatures::storageMigration),
    BACKUP(CopyFeatures::backup),
    START_AT_ONCE(CopyFeatures::startAtOnce),
    DISK_EXPORT(CopyFeatures::diskExport),
    SUSPEND(VmFeatures::suspend),
    REVERT(VmFeatures::revert),
    CLONE_AND_TEMPLATE(CopyFeatures::cloneAndTemplate),
    RESTORE_OVA_AND_IMPORT(CopyFeatures::restoreOvaAndImport),
    TPM_AND_SECURE_BOOT(VmFeatures::secured),
    ENCRYPTION(VmFeatures::encryption),
    SHARED_DISKS(VmFeatures::sharedDisks),
    SWITCH(VmFeatures::distributedSwitch),
    SITE_FAILOVER(SiteFailover::run);

    final Consumer<CheckedSteps> work;

    Feature(Consumer<CheckedSteps> work) {
        this.work = work;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
