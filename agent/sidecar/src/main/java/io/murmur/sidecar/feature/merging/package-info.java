/** The API for values that merge: sets, maps, maxima and minima, and what they share with counters. */
@NullMarked
package io.murmur.sidecar.feature.merging;

import org.jspecify.annotations.NullMarked;
