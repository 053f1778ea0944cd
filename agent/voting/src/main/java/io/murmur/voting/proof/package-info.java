/**
 * Questions, ballots, certificates and evidence, with their encodings.
 *
 * <p>{@link io.murmur.voting.proof.CertificateCheck} verifies a result without an agent.
 * {@link io.murmur.voting.proof.DecisionCodec} encodes the messages between voters.
 */
@NullMarked
package io.murmur.voting.proof;

import org.jspecify.annotations.NullMarked;
