/** The lab itself: its commands, and how one is built and ended. The packages below have its parts and stories. */
@NullMarked
package io.holdfast.lab;

import org.jspecify.annotations.NullMarked;
