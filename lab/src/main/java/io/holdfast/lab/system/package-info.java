/** What the lab asks of the machine that it runs on: processes, files, clocks and connections. */
@NullMarked
package io.holdfast.lab.system;

import org.jspecify.annotations.NullMarked;
