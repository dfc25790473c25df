package io.holdfast.manager.snapshots;

import io.holdfast.manager.problem.Catalogue;

/** Why a request about snapshots is refused. */
enum SnapshotText implements Catalogue {
    SNAPSHOT_NO_POINT
}
