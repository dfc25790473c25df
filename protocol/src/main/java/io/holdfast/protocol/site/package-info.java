/** The site lease: its pure rules, its messages, and the site witness. Needs nothing but the JDK. */
@NullMarked
package io.holdfast.protocol.site;

import org.jspecify.annotations.NullMarked;
