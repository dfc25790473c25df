/** What every test class of every module gets: a time limit, and a stall meter. */
@NullMarked
package io.holdfast.testkit;

import org.jspecify.annotations.NullMarked;
