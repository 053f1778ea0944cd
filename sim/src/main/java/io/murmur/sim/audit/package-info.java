/** Judges a run's data by what happened to each entry, so that a fault excuses only the entries that it affected. */
@NullMarked
package io.murmur.sim.audit;

import org.jspecify.annotations.NullMarked;
