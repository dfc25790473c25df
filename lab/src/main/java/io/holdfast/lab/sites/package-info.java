/** Two sites with replication, and a stretched cluster. */
@NullMarked
package io.holdfast.lab.sites;

import org.jspecify.annotations.NullMarked;
