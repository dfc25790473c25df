/** Real Linux guests: cloud images, databases, clusters and shared disks. */
@NullMarked
package io.holdfast.lab.guests;

import org.jspecify.annotations.NullMarked;
