/** Peer sites, and recovery plans that replicate to them. */
@NullMarked
package io.holdfast.cli.sites;

import org.jspecify.annotations.NullMarked;
