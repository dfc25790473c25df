/** The lab's sites for the walks and the self-test, and the other stories of everyday work. */
@NullMarked
package io.holdfast.lab.everyday;

import org.jspecify.annotations.NullMarked;
