package io.holdfast.manager.appliances;

import io.holdfast.manager.problem.Catalogue;

/** Why a VM is not exported. */
enum ExportText implements Catalogue {
    EXPORT_ENCRYPTED,
    EXPORT_NOT_OFF,
    EXPORT_CHANGED
}
