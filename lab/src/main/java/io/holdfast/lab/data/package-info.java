/** {@code lab bench data}: how fast disks move, each path beside its plain tool. */
@NullMarked
package io.holdfast.lab.data;

import org.jspecify.annotations.NullMarked;
