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
    HOST_SERVES_CEPH,
    COPYING_IMAGE,
    IMAGE_DIFFERS,
    NO_PLACE_FOR_ISO,
    RETIREMENT_TARGET,
    RETIREMENT_BLOCKED,
    RETIREMENT_OF,
    RETIREMENT_LOOSE,
    RETIREMENT_COMMITTED,
    RETIREMENT_OTHER,
    RETIREMENT_MOVES,
    RETIREMENT_DELETES,
    RETIREMENT_SWITCHES,
    RETIREMENT_GUEST,
    RETIREMENT_LEFT,
    RETIREMENT_RESTORED
}
