/** The provider for OpenTofu and Terraform. */
@NullMarked
package io.holdfast.provider;

import org.jspecify.annotations.NullMarked;
