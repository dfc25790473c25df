/**
 * All rules. {@code Core.step} takes one event in; each step of the flow has a package, and calls go only downwards in
 * this list:
 *
 * <ol>
 *   <li>{@code request}: what operators may write
 *   <li>{@code crosscluster}: which VM or host may change its cluster
 *   <li>{@code operations}: which operation may run on a VM now
 *   <li>{@code report}: what hosts say, and what follows from it
 *   <li>{@code detection}: when a host is suspect, and when it counts as dead
 *   <li>{@code isolation}: what proves that a run has ended, and when force may help
 *   <li>{@code movement}: orderly moves of VMs that run, maintenance, the pause of HA
 *   <li>{@code recovery}: how a VM comes back, from the end of its old run to the start of the new one
 *   <li>{@code placement}: which hosts may take VMs
 * </ol>
 *
 * <p>{@code readiness} stands above all of them. It changes nothing: it says what protects the VMs now.
 *
 * <p>{@code docs/development/architecture.md} lists the way from the first missed report to the start command, method
 * by method.
 */
@NullMarked
package io.holdfast.core.decision;

import org.jspecify.annotations.NullMarked;
