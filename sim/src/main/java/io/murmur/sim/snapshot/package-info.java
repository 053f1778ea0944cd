/**
 * Checkpoints of a running simulation. {@link io.murmur.sim.snapshot.ObjectGraph} serialises the objects, and
 * {@link io.murmur.sim.snapshot.SnapshotFile} adds a header and checksum to detect foreign or corrupt files.
 */
@NullMarked
package io.murmur.sim.snapshot;

import org.jspecify.annotations.NullMarked;
