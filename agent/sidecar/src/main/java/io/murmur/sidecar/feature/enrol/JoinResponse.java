package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Delegation;
import java.util.List;

/** The response to a {@link JoinRequest}. {@link JoinSeal} encodes it. */
sealed interface JoinResponse {
    /** All that a sender without a valid token or passport learns. Anyone who saw the request can forge it. */
    record Unknown() implements JoinResponse {}

    /** The responder cannot issue passports, and names those that can. It is unsigned, and so only a hint. */
    record Referral(List<Address> issuers) implements JoinResponse {}

    /**
     * A refusal that the issuer has signed.
     *
     * @param millis the issuer's clock
     * @param authority the public key that signed the delegation
     */
    record Denied(Denial denial, long millis, Bytes authority, Delegation delegation) implements JoinResponse {}

    /**
     * A grant that the issuer has signed.
     *
     * @param grant without seeds
     * @param issuers as many as fit are sent
     */
    record Granted(Grant grant, List<Address> issuers) implements JoinResponse {}
}
