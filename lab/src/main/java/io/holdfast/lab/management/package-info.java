/** The management nodes, and the stories and benches of their faults. */
@NullMarked
package io.holdfast.lab.management;

import org.jspecify.annotations.NullMarked;
