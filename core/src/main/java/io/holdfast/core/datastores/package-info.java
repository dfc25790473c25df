/** Rules about a datastore as a whole: who uses it, and which hosts reach a copy of it. */
@NullMarked
package io.holdfast.core.datastores;

import org.jspecify.annotations.NullMarked;
