/**
 * The interface for an agent's behaviour. Implement {@link io.murmur.program.Program}; the same class runs in the
 * simulator and in an embedded agent.
 */
@NullMarked
package io.murmur.program;

import org.jspecify.annotations.NullMarked;
