/** Plans with two sites: what the manager asks about homes and replicas, and what it may read of them. */
@NullMarked
package io.holdfast.core.sites;

import org.jspecify.annotations.NullMarked;
