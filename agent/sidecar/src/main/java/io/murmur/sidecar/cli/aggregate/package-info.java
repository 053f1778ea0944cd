/** The commands {@code murmur aggregate} and {@code murmur report}. */
@NullMarked
package io.murmur.sidecar.cli.aggregate;

import org.jspecify.annotations.NullMarked;
