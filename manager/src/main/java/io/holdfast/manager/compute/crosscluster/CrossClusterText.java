package io.holdfast.manager.compute.crosscluster;

import io.holdfast.manager.frame.problem.Catalogue;

/** The steps of a migration between clusters, and why one fails. */
enum CrossClusterText implements Catalogue {
    COPYING_AHEAD,
    COPYING_REST,
    COPYING_TEMPLATE,
    HANDING_OVER,
    AWAITS_BACKUP,
    TRIES_AGAIN,
    SAME_CLUSTER,
    ONLY_TEMPLATES,
    ALREADY_MIGRATING,
    NO_DATASTORE,
    NETWORK_PAIR,
    NETWORK_UNKNOWN,
    AGENT_TOO_OLD,
    COPY_FAILED,
    COPY_STALLED,
    STAYS,
    NOT_STARTED,
    HOST_SERVES_CEPH
}
