package io.holdfast.manager.compute.vms;

import io.holdfast.manager.frame.problem.Catalogue;

/** Answers to making and changing a VM. */
public enum VmText implements Catalogue {
    PLUG_BESIDE_FREE_PLACE,
    ADOPT_OTHER_CLUSTER,
    LEFT_LAST_BACKUP_POLICY,
    FIRMWARE_DATASTORE,
    FIRMWARE_VOLUME,
    TPM_STATE,
    GUEST_NOT_FROZEN,
    TEMPLATE_FIRST_DISK,
    TEMPLATE_DEPRECATED,
    NO_MIGRATION,
    BIOS_UUID_TAKEN,
    PLAN_AFTER_IMPORT,
    NEW_SEED,
    COPIED_FIRST,
    USER_DATA_KIND,
    USER_DATA_DEEP,
    USER_DATA_YAML
}
