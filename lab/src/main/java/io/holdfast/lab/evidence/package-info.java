/** What the lab sees with its own eyes: journals on disks, and QEMU processes. */
@NullMarked
package io.holdfast.lab.evidence;

import org.jspecify.annotations.NullMarked;
