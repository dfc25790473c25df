/** What manager and agent both must know of the disks of other platforms. */
@NullMarked
package io.holdfast.protocol.disk;

import org.jspecify.annotations.NullMarked;
