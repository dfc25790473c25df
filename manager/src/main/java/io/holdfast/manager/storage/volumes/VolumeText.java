package io.holdfast.manager.storage.volumes;

import io.holdfast.manager.frame.problem.Catalogue;

/** Answers to work on volumes. */
enum VolumeText implements Catalogue {
    DISK_MOVE_FAILED,
    CAUSE_VM_LEFT,
    CAUSE_NOT_CONNECTED,
    CAUSE_ON_HOST,
    DISK_MOVE_RUN_ENDED,
    IMPORT_DRIVERS_X86,
    IMPORT_NO_CONVERTER,
    IMPORT_NOT_CONVERTED,
    IMPORT_NO_VIRTIO,
    IMPORT_NO_WINDOWS,
    DISK_MOVE_NOT_CANCELLED,
    DISK_NOT_SHAREABLE,
    PLAIN_FILE_STAYS,
    SEED_NEEDS_UPGRADE,
    VOLUME_IN_USE,
    UPLOAD_GIVEN_UP,
    ISO_MOVE_UNREADABLE,
    MOVE_LOSES_MEMORY,
    NO_LEFTOVERS,
    UNKNOWN_LEFTOVER,
    VOLUME_IS_THERE
}
