/**
 * Detailed recordings of a run. {@link io.murmur.sim.recording.RunRecorder} tracks the run and notifies each
 * {@link io.murmur.sim.recording.RunListener}, which produces a CSV file or the data for a page.
 */
@NullMarked
package io.murmur.sim.recording;

import org.jspecify.annotations.NullMarked;
