package io.holdfast.manager.infrastructure.clusters;

import io.holdfast.manager.frame.problem.Catalogue;

/** Why a cluster is not removed. */
enum ClusterRemovalText implements Catalogue {
    CLUSTER_NOT_EMPTY,
    CLUSTER_IS_LAST,
    LEFT_BOTH,
    LEFT_NEXT,
    LEFT_TITLE,
    LEFT_MORE,
    LEFT_VMS,
    LEFT_VOLUMES,
    LEFT_DATASTORES,
    LEFT_HOSTS,
    LEFT_SWITCHES,
    LEFT_PLANS,
    LEFT_FOLDERS,
    LEFT_PEER_SITES,
    LEFT_DRILLS,
    LEFT_WAVES,
    LEFT_TASKS
}
