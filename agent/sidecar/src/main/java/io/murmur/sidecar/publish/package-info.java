/**
 * Entries that agents publish about themselves, such as services, tags and passports. Each has a reserved name, and a key
 * that only its agent can write.
 *
 * <p>{@link io.murmur.sidecar.publish.Publisher} writes this agent's entries, {@link
 * io.murmur.sidecar.publish.PublishedIndex} reads those of all agents, and {@link io.murmur.sidecar.publish.Liveness}
 * decides whether the agent behind an entry is alive.
 */
@NullMarked
package io.murmur.sidecar.publish;

import org.jspecify.annotations.NullMarked;
