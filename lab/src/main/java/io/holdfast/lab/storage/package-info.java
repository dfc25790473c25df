/** Work and faults on Ceph, directories and a SAN. */
@NullMarked
package io.holdfast.lab.storage;

import org.jspecify.annotations.NullMarked;
