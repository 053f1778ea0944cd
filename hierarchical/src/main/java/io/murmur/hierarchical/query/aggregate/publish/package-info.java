/**
 * The results of aggregates that the leader of the swarm writes for every agent to read.
 */
@NullMarked
package io.murmur.hierarchical.query.aggregate.publish;

import org.jspecify.annotations.NullMarked;
