/**
 * The questions that a gather can ask. Each {@link io.murmur.hierarchical.query.gather.question.GatherQuery} is a pure function
 * from one group to a partial answer, and a merge of two answers. A flat swarm applies the same function to its roster.
 */
@NullMarked
package io.murmur.hierarchical.query.gather.question;

import org.jspecify.annotations.NullMarked;
