/** Two simulated clusters with one recovery plan, a played link and played points. */
@NullMarked
package io.holdfast.simulator.sites;

import org.jspecify.annotations.NullMarked;
