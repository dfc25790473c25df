package io.holdfast.manager.foureyes;

import io.holdfast.manager.problem.Catalogue;

/** The sentences about a request that waits for a second person. */
enum ApprovalText implements Catalogue {
    ASKS,
    WITH_ALL,
    WITH_SOME
}
