/** Ceph datastores: what a pool must fulfil, and its health as people see it. */
@NullMarked
package io.holdfast.manager.ceph;

import org.jspecify.annotations.NullMarked;
