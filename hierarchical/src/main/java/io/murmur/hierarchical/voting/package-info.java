/**
 * How a swarm decides: questions, ballots, and certificates that anybody can check.
 *
 * <p>The way in is {@link io.murmur.hierarchical.voting.Decisions}, an agent's part in it. {@link
 * io.murmur.hierarchical.voting.proof.CertificateCheck} needs no agent.
 */
@NullMarked
package io.murmur.hierarchical.voting;

import org.jspecify.annotations.NullMarked;
