/** The manual as web pages, below {@code /help}. */
@NullMarked
package io.holdfast.manager.help;

import org.jspecify.annotations.NullMarked;
