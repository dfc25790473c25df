/** Clean Debian servers, on which the pages of the manual are typed. */
@NullMarked
package io.holdfast.lab.installation;

import org.jspecify.annotations.NullMarked;
