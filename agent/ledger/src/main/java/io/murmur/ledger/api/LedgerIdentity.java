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
        public String refusal(Bytes tlsKey, Bytes proof) {
            return "";
        }

        @Override
        public boolean stillAdmits(Bytes proof) {
            return true;
        }

        @Override
        public String exclusion() {
            return "";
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
     * Returns why a peer that knows a swarm secret may not connect or stay connected, or the empty string if it may.
     *
     * @param proof the result of {@link #prove} at that peer
     */
    String refusal(Bytes tlsKey, Bytes proof);

    /** Rechecks a proof that {@link #refusal} has accepted, without verifying signatures. May be false in doubt. */
    boolean stillAdmits(Bytes proof);

    /** Returns why the swarm does not admit this agent, or the empty string. */
    String exclusion();
}
