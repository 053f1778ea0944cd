/**
 * Tendermint consensus on one block of results.
 *
 * <p>It is safe while Byzantine voters have less than a third of the weight. Start with
 * {@link io.murmur.voting.agreement.Agreement}, then read its
 * {@link io.murmur.voting.agreement.AgreementHost} and the persistent
 * {@link io.murmur.voting.agreement.VoterState}. {@link io.murmur.voting.agreement.Retransmission}
 * recovers lost messages.
 */
@NullMarked
package io.murmur.voting.agreement;

import org.jspecify.annotations.NullMarked;
