/** What the provider manages and looks up, through the REST API. */
@NullMarked
package io.holdfast.provider.resources;

import org.jspecify.annotations.NullMarked;
