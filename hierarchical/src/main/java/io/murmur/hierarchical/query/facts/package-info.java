/**
 * What agents publish about themselves: tags, services, load, keys and readings. {@link io.murmur.hierarchical.query.facts.Facts} is the
 * decoded form of those entries, and {@link io.murmur.hierarchical.query.facts.FactIndex} keeps it in step with a state.
 * {@link io.murmur.hierarchical.query.facts.FactKeeper} confines them to their owner's group.
 */
@NullMarked
package io.murmur.hierarchical.query.facts;

import org.jspecify.annotations.NullMarked;
