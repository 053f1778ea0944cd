/** Measures what an embedded agent costs its application. */
@NullMarked
package io.murmur.embedded.bench;

import org.jspecify.annotations.NullMarked;
