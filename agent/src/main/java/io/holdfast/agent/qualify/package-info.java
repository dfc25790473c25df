/** What an empty host measures of itself, its storage and its way to another host. */
@NullMarked
package io.holdfast.agent.qualify;

import org.jspecify.annotations.NullMarked;
