package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** Decides which agents get a pair key. Called on the event loop, so no method may block. */
public interface Admission {
    /** The maximum length of a credential, which must fit into a greeting. */
    int CREDENTIAL_BYTES_MAX = 600;

    /** Admits every holder of the swarm's key, and presents no credential. */
    Admission OPEN = new Admission() {
        @Override
        public Bytes credential() {
            return Bytes.NONE;
        }

        @Override
        public @Nullable Refusal check(Bytes publicKey, Bytes credential) {
            return null;
        }
    };

    /** Returns what this agent presents in its next greeting, which may be empty. */
    Bytes credential();

    /** Returns whether this agent sends its kernel's datagrams. It responds to greetings either way. */
    default boolean sends() {
        return true;
    }

    /** Returns why the agent with an Ed25519 key is refused, or null to admit it. Calls are rate-limited. */
    @Nullable
    Refusal check(Bytes publicKey, Bytes credential);

    /** Called after {@link #check} has refused a peer, which receives at this address but may not own the key. */
    default void refused(Address address, Credentials peer, Refusal reason) {}

    /** Called when an agent refuses this one. The reason is only a hint: any holder of the swarm's key can send it. */
    default void refusedBy(Address peer, Refusal reason) {}

    /** Returns whether a public key is that of an authority which this agent trusts. */
    default boolean isAuthority(Bytes key) {
        return false;
    }
}
