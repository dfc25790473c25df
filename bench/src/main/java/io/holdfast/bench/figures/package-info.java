/** Generates the manual's tables of figures from the kept results of benches. */
@NullMarked
package io.holdfast.bench.figures;

import org.jspecify.annotations.NullMarked;
