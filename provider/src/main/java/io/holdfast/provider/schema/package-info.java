/** Attributes and blocks, and what follows from them alone: checks, plans, and the fields of the REST API. */
@NullMarked
package io.holdfast.provider.schema;

import org.jspecify.annotations.NullMarked;
