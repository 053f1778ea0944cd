/**
 * Detailed recordings of a run. {@link io.murmur.sim.chronicle.RunRecorder} tracks the run and notifies each
 * {@link io.murmur.sim.chronicle.RunListener}, which produces a CSV file or the data for a page.
 */
@NullMarked
package io.murmur.sim.chronicle;

import org.jspecify.annotations.NullMarked;
