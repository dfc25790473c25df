package io.holdfast.manager.security.foureyes;

import io.holdfast.manager.frame.problem.Catalogue;

/** The sentences about a request that waits for a second person. */
enum ApprovalText implements Catalogue {
    ASKS,
    WITH_ALL,
    WITH_SOME,
    CARRIED_OUT,
    DOWNLOAD_AGAIN
}
