/** What a host's agent does, as one list of cases for the real agent and for every played host. */
@NullMarked
package io.holdfast.testkit.contract;

import org.jspecify.annotations.NullMarked;
