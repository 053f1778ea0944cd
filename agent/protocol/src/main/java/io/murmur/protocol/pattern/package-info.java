/**
 * Passive detection of swarm-wide patterns, such as lockstep writes and failure cascades.
 *
 * <p>The host feeds its agent's events to {@link io.murmur.protocol.pattern.SwarmPatterns}. Nothing here sends a
 * message, and no protocol decision depends on it. Every detector uses bounded memory.
 */
@NullMarked
package io.murmur.protocol.pattern;

import org.jspecify.annotations.NullMarked;
