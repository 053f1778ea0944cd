package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/** Binds the ledger's TLS keys to the identities of agents. Implementations must be thread-safe and must not block. */
public interface LedgerIdentity {
    /** Trusts every holder of a swarm secret. */
    LedgerIdentity NONE = new LedgerIdentity() {
        @Override
        public Bytes prove(Bytes tlsKey) {
            return Bytes.NONE;
        }

        @Override
        public boolean admits(Bytes tlsKey, Bytes proof) {
            return true;
        }
    };

    /**
     * Returns the proof that a TLS public key is this agent's. Called about ten times a second, and a different result
     * reopens all connections.
     *
     * @return empty while peers may accept only the key that all agents derive from the swarm's secret
     */
    Bytes prove(Bytes tlsKey);

    /**
     * Returns whether a peer that knows a swarm secret may connect, or stay connected.
     *
     * @param proof the result of {@link #prove} at that peer
     */
    boolean admits(Bytes tlsKey, Bytes proof);
}
