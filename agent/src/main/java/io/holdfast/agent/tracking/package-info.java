/** Changed block tracking from one run of a VM to the next (docs/decisions/changed-block-tracking.md). */
@NullMarked
package io.holdfast.agent.tracking;

import org.jspecify.annotations.NullMarked;
