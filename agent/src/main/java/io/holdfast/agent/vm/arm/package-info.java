/** What only guests on ARM64 have (docs/decisions/arm64.md). */
@NullMarked
package io.holdfast.agent.vm.arm;

import org.jspecify.annotations.NullMarked;
