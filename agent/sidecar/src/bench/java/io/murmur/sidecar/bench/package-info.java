/** Microbenchmarks of the sidecar. */
@NullMarked
package io.murmur.sidecar.bench;

import org.jspecify.annotations.NullMarked;
