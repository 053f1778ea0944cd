package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Credential;
import org.jspecify.annotations.Nullable;

/** What the requests with and without the swarm's key have in common. */
sealed interface Application permits EnrolmentRequest, JoinRequest {
    /** Returns the agent's public key. */
    Bytes key();

    String name();

    /** Returns the passport to renew; null if the agent presents a token. */
    @Nullable
    Credential renewed();

    /** Returns the id of the join token. */
    long token();

    /** Returns the hash that the agent and the token sign. */
    Hash subject();

    Bytes tokenSignature();

    Bytes signature();
}
