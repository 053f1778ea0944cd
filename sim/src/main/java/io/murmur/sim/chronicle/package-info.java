/**
 * What a run did in detail. {@link io.murmur.sim.chronicle.RunRecorder} follows it, and each
 * {@link io.murmur.sim.chronicle.RunListener} writes a file or a page of it.
 */
@NullMarked
package io.murmur.sim.chronicle;

import org.jspecify.annotations.NullMarked;
