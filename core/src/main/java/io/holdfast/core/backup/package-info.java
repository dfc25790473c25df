/** When a VM's backup is due, and which backups are kept. No placement depends on it. */
@NullMarked
package io.holdfast.core.backup;

import org.jspecify.annotations.NullMarked;
