package io.holdfast.manager.vsphere;

import io.holdfast.manager.problem.Catalogue;

/** Why uploaded disks are not converted. */
enum UploadText implements Catalogue {
    IMPORT_NOT_UPLOADED
}
