package io.holdfast.manager.view;

import io.holdfast.core.Rejected;
import io.holdfast.core.decision.request.SharedDiskGuard;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;

/** The field {@code sharing} of disks and volumes. The core keeps it in their format. */
public enum Sharing {
    NONE,
    MULTI_WRITER,
    SCSI_RESERVATIONS;

    private static final String FIELD = "sharing";

    public static Sharing asked(Fields fields) {
        return fields.has(FIELD) ? fields.constant(FIELD, values()) : NONE;
    }

    public static Sharing of(DiskFormat format) {
        return switch (format) {
            case RAW, QCOW2 -> NONE;
            case SHARED -> MULTI_WRITER;
            case SHARED_LUN -> SCSI_RESERVATIONS;
        };
    }

    /** The field {@code format} beside it. */
    public static String formatCode(DiskFormat format) {
        return Texts.code(format.shared() ? DiskFormat.RAW : format);
    }

    public DiskFormat format(DiskFormat unshared) {
        return switch (this) {
            case NONE -> unshared;
            case MULTI_WRITER -> DiskFormat.SHARED;
            case SCSI_RESERVATIONS -> DiskFormat.SHARED_LUN;
        };
    }

    /** Stops work that reads all disks of a VM, and of which the core does not hear. */
    public static void refuseCopyOf(Vm vm) {
        if (SharedDiskGuard.copy(vm) instanceof Rejected shared) {
            throw ProblemException.of(shared);
        }
    }
}
