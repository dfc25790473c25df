/** The figures for Prometheus. */
@NullMarked
package io.holdfast.manager.metrics;

import org.jspecify.annotations.NullMarked;
