/** Renewals of leases that hosts have reported, by which a copy of a datastore shows. */
@NullMarked
package io.holdfast.core.renewals;

import org.jspecify.annotations.NullMarked;
