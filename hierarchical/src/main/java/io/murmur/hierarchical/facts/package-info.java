/**
 * What agents publish about themselves: tags, services, load, keys and readings. {@link io.murmur.hierarchical.facts.Facts} is the
 * decoded form of those entries, and {@link io.murmur.hierarchical.facts.FactIndex} keeps it in step with a state.
 * {@link io.murmur.hierarchical.facts.FactKeeper} confines them to their owner's group.
 */
@NullMarked
package io.murmur.hierarchical.facts;

import org.jspecify.annotations.NullMarked;
