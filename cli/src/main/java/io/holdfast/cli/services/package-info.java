/** Services, and the orders of programs about the end of a guest. */
@NullMarked
package io.holdfast.cli.services;

import org.jspecify.annotations.NullMarked;
