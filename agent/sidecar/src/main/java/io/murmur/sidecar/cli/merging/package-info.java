/** Commands for sets, maps, maxima and minima. */
@NullMarked
package io.murmur.sidecar.cli.merging;

import org.jspecify.annotations.NullMarked;
