/**
 * Entries that agents publish about themselves, such as services, tags and passports. Each has a reserved name, and a key
 * that only its agent can write.
 *
 * <p>{@link io.murmur.sidecar.host.publish.Publisher} writes this agent's entries, and {@link
 * io.murmur.sidecar.host.publish.PublishedIndex} reads the swarm-scoped ones of all agents. Facts, which in a tree stay in their
 * group, go through a {@link io.murmur.sidecar.host.publish.FactPublisher}.
 */
@NullMarked
package io.murmur.sidecar.host.publish;

import org.jspecify.annotations.NullMarked;
