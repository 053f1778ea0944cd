/**
 * The JVM side of {@code murmur measure fleet}. The tool compiles these sources against each build that it measures, so
 * they must also compile against the last release, and without test libraries.
 */
@NullMarked
package io.murmur.embedded.fleet;

import org.jspecify.annotations.NullMarked;
