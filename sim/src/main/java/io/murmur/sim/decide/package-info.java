/**
 * Two simulations of voters, both in virtual time.
 *
 * <p>{@link io.murmur.sim.decide.DecisionsRun} runs whole agents with the product's {@code Decisions}: many questions, under the
 * faults that operators meet. {@link io.murmur.sim.decide.VotingRun} runs only the agreement on one block, because its liars and
 * broken rules need access to single votes.
 */
@NullMarked
package io.murmur.sim.decide;

import org.jspecify.annotations.NullMarked;
