/**
 * Aggregates of what agents report: definitions, signed totals and their proofs. An agent's readings are a fact of its
 * group, and a gather adds them up as a {@link io.murmur.hierarchical.query.aggregate.Total}.
 */
@NullMarked
package io.murmur.hierarchical.query.aggregate;

import org.jspecify.annotations.NullMarked;
