package io.murmur.sidecar.trust.security;

/** The result of decrypting a datagram. */
public enum OpenResult {
    /** Authentic and not a replay. Only such a datagram is parsed. */
    OPENED,
    /** Too short, too long, or of an unknown version. */
    MALFORMED,
    /** Of an envelope version that this agent rejects. */
    OTHER_VERSION,
    /** Tagged for another swarm. */
    OTHER_SWARM,
    /** Encrypted with a key that is not in the keyring. */
    OTHER_KEY,
    /** Encrypted with a pair key that this agent does not have, for example since it restarted. */
    UNPAIRED,
    /** Failed authentication: modified in transit, or created without the key. */
    FORGED,
    /** A duplicate, or older than the replay window. */
    REPLAYED
}
