package io.murmur.protocol.merkle;

/**
 * Domain separation for hashes. Equal bytes hash differently in different domains, so a leaf cannot pass for a node, or
 * a value for a key.
 *
 * <p>Each domain is a BLAKE3 derive-key context (BLAKE3 paper, §2.3), which must be constant and globally unique.
 */
public enum Domain {
    /** An entry's key. The hash is the entry's trie position, except for the first bit. */
    KEY("murmur 2026 v1 key"),
    /** A large value, which is stored outside its entry. */
    VALUE("murmur 2026 v1 value"),
    /** A trie leaf: key hash, then content hash. */
    LEAF("murmur 2026 v1 trie leaf"),
    /** A trie node: left hash, then right hash. */
    NODE("murmur 2026 v1 trie node"),
    /** A state's root: trie hash, then watermark. */
    ROOT("murmur 2026 v1 state root"),
    /** The swarm root: the hash of the trie's first half, which all groups share. */
    SWARM_ROOT("murmur 2026 v1 swarm root"),
    /** An entry's encoding without its seal. */
    ENTRY("murmur 2026 v1 entry"),
    /** A node of the Merkle tree behind a batch signature. */
    SEALS("murmur 2026 v1 seals"),
    /** An agent's public key, which is its identity. */
    IDENTITY("murmur 2026 v1 identity"),
    /** A question put to the voters: its key, then its text. */
    QUESTION("murmur 2026 v1 question"),
    /** The voters of an epoch. */
    EPOCH("murmur 2026 v1 epoch"),
    /** An agent's statement that it supports a weight rule, without its signature. */
    SUPPORT("murmur 2026 v1 support"),
    /** A block of decided results. */
    BLOCK("murmur 2026 v1 block"),
    /** What a voter signs. */
    VOTE("murmur 2026 v1 vote"),
    /** A statement that the swarm's authority signs. */
    AUTHORITY("murmur 2026 v1 authority"),
    /** What a voter countersigns with its post-quantum key. */
    COUNTERSIGNATURE("murmur 2026 v1 countersignature"),
    /** The authority's attestation of the voters' post-quantum keys. */
    ATTESTATION("murmur 2026 v1 attestation"),
    /** A post-quantum public key. The hash is its fingerprint. */
    POST_QUANTUM_KEY("murmur 2026 v1 post-quantum key"),
    /** The secret of an identity. The hash is the seed of its post-quantum key. */
    POST_QUANTUM_SEED("murmur 2026 v1 post-quantum seed"),
    /** A voter's two public keys, which it presents to the authority. */
    POST_QUANTUM_REQUEST("murmur 2026 v1 post-quantum request"),
    /** A passport (signed identity) without its signature. */
    PASSPORT("murmur 2026 v1 passport"),
    /** The authority's revocation list, without its signature. */
    REVOCATION("murmur 2026 v1 revocation"),
    /** An agent's request for a passport, without its signature. */
    REQUEST("murmur 2026 v1 request"),
    /** The response of an agent to a challenge from another with its id. */
    DUPLICATE("murmur 2026 v1 duplicate"),
    /** A leader's order that ends a group. */
    ORDER("murmur 2026 v1 order"),
    /** The authority's delegation to an issuing agent, without its signature. */
    DELEGATION("murmur 2026 v1 delegation"),
    /** A request to exchange a join token for a passport, or to renew one. */
    ENROLMENT("murmur 2026 v1 enrolment"),
    /** The authority's permit to change the swarm's keys, without its signature. */
    KEY_CHANGE("murmur 2026 v1 key change"),
    /** The authority's order to trust other authorities, without its signature. */
    AUTHORITY_PLAN("murmur 2026 v1 authority plan"),
    /** A question put to every agent of a roll. */
    CENSUS("murmur 2026 v1 census"),
    /** What the authority signs of a roll. */
    CENSUS_ROLL("murmur 2026 v1 census roll"),
    /** What the authority signs of one place in a roll. */
    CENSUS_PLACE("murmur 2026 v1 census place"),
    /** What a voter signs in a census. */
    CENSUS_BALLOT("murmur 2026 v1 census ballot"),
    /** The places that the asker of a census has counted. */
    CENSUS_RECEIPT("murmur 2026 v1 census receipt"),
    /** A step of an aggregate: its summary, a node above its inputs, or what its signer signs. */
    AGGREGATE("murmur 2026 v1 aggregate"),
    /** An agent's request for a place on a roll, without its signature. */
    ROLL_REQUEST("murmur 2026 v1 roll request"),
    /** A leaf of a roll's Merkle tree: the place, then its row. */
    ROLL_ROW("murmur 2026 v1 roll row"),
    /** A node of a roll's Merkle tree: left hash, then right hash. */
    ROLL_NODE("murmur 2026 v1 roll node"),
    /** The TLS key of an agent of the ledger. */
    LEDGER_KEY("murmur 2026 v1 ledger key"),
    /** What a signer of a proof signs. */
    SIGNED_ROOT("murmur 2026 v1 signed root"),
    /** The TLS key of a gateway. */
    GATEWAY_KEY("murmur 2026 v1 gateway key"),
    /** A job's login at a gateway, without its seal. */
    LOGIN("murmur 2026 v1 login");

    private final String context;

    Domain(String context) {
        this.context = context;
    }

    /** Returns the BLAKE3 derive-key context: ASCII, at most 64 bytes. */
    public String context() {
        return context;
    }
}
