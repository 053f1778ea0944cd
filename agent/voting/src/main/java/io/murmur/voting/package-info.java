/**
 * Byzantine fault-tolerant voting: questions, ballots and verifiable certificates.
 *
 * <p>Each class below owns the next. A ballot travels down the list:
 * <ol>
 * <li>{@link io.murmur.voting.Decisions} is the entry point, one for each agent. It dispatches entries,
 *     messages, timers and the application's votes.
 * <li>{@code ChainFollower} owns the {@link io.murmur.voting.chain.Chain} of decided blocks and switches
 *     epochs. It lives as long as the agent.
 * <li>{@link io.murmur.voting.voter.Voter} lives for one epoch, and only if the agent is in that epoch's
 *     voter set.
 * <li>{@code BallotBox} signs, persists and broadcasts this agent's ballot, and verifies those of other voters. It adds
 *     both to the {@link io.murmur.voting.chain.OpenQuestion}.
 * </ol>
 *
 * <p>The result travels back up. Once a question is ripe, the {@code Voter} runs a Tendermint
 * {@link io.murmur.voting.agreement.Agreement} for the next height. It passes the certificate to the
 * {@code ChainFollower}, which commits the block, and to the
 * {@link io.murmur.voting.chain.ChainPublisher}, which writes it as an entry. At other agents that entry
 * reaches the {@code ChainFollower} through {@code Decisions} and {@code CertificateIntake}.
 *
 * <p>Read the packages in this order: {@code agreement}, {@code epoch}, {@code proof}, {@code chain}, {@code voter}.
 *
 * <p>In CometBFT's terms, a voter is a validator, a result a transaction, and a certificate a block with its commit. A
 * <i>vote</i> is a prevote or precommit. A <i>ballot</i> is a voter's signed answer to a question, and an input to
 * consensus.
 */
@NullMarked
package io.murmur.voting;

import org.jspecify.annotations.NullMarked;
