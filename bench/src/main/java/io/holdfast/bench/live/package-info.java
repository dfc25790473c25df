/** The load generator: played agents against a real manager. */
@NullMarked
package io.holdfast.bench.live;

import org.jspecify.annotations.NullMarked;
