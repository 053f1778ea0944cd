/**
 * What an agent persists across runs: its key pair, incarnation, last version, peers and entries.
 * {@link io.murmur.sidecar.host.store.DiskStore} writes them to disk; {@link io.murmur.sidecar.host.store.EphemeralStore} has
 * them only in memory.
 */
@NullMarked
package io.murmur.sidecar.host.store;

import org.jspecify.annotations.NullMarked;
