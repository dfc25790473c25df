/** Backups and restores under faults. */
@NullMarked
package io.holdfast.lab.backups;

import org.jspecify.annotations.NullMarked;
