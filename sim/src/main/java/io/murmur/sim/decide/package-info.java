/**
 * Two simulations of voting in virtual time.
 *
 * <p>{@link io.murmur.sim.decide.DecisionsRun} runs whole agents on the engine, with the production {@code Decisions}:
 * many questions, under operational faults. Read {@code DecisionsPlan}, {@code DecisionsSwarm} and the two checkers next.
 *
 * <p>{@link io.murmur.sim.decide.VotingRun} runs only the agreement on one block, because Byzantine voters and broken
 * rules need access to individual votes. Read {@code VotingPlan} and {@code SimulatedVoter} next.
 */
@NullMarked
package io.murmur.sim.decide;

import org.jspecify.annotations.NullMarked;
