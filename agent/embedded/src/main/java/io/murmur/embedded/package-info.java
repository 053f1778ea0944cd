/** An agent inside an application's JVM, and the program that it runs. Start at {@link EmbeddedAgent}. */
@NullMarked
package io.murmur.embedded;

import org.jspecify.annotations.NullMarked;
