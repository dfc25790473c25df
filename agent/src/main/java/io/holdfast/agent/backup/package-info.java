/** Backs VMs up into restic repositories, and restores their disks (docs/decisions/vm-backup.md). */
@NullMarked
package io.holdfast.agent.backup;

import org.jspecify.annotations.NullMarked;
