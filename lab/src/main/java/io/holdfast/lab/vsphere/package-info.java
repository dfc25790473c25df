/** Imports from VMware's simulator. */
@NullMarked
package io.holdfast.lab.vsphere;

import org.jspecify.annotations.NullMarked;
