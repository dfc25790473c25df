/** What Holdfast demands of a Ceph pool and of the hosts that store it. */
@NullMarked
package io.holdfast.core.ceph;

import org.jspecify.annotations.NullMarked;
