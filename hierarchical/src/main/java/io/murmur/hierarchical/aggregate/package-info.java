/**
 * Aggregates of what agents report: definitions, signed totals and their proofs. An agent's readings are a fact of its
 * group, and a gather adds them up as a {@link io.murmur.hierarchical.aggregate.Total}.
 */
@NullMarked
package io.murmur.hierarchical.aggregate;

import org.jspecify.annotations.NullMarked;
