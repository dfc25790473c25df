/** A client of Ceph, through librados and librbd: objects, images, the blocklist and the state of the cluster. */
@NullMarked
package io.holdfast.agent.ceph;

import org.jspecify.annotations.NullMarked;
