/** Sends the disks of VMs to a peer site, and keeps the replicas of its VMs (docs/decisions/replication.md). */
@NullMarked
package io.holdfast.agent.replication;

import org.jspecify.annotations.NullMarked;
