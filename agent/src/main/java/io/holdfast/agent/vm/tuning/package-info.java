/** What makes a guest fast or large (docs/guides/large-guests.md): its part of the domain, and huge pages. */
@NullMarked
package io.holdfast.agent.vm.tuning;

import org.jspecify.annotations.NullMarked;
