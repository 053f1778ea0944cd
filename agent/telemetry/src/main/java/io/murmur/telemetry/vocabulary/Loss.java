package io.murmur.telemetry.vocabulary;

/** Why a host did not send a datagram, or dropped one before the kernel saw it. */
public enum Loss {
    /** The datagram is too short to be valid. */
    SHORT,
    /** The envelope version is not supported. */
    OTHER_VERSION,
    /** The encryption key is not in the keyring. */
    UNKNOWN_KEY,
    /** The agent does not have the pair key, for example since it restarted. */
    UNPAIRED,
    /** Authentication failed: the datagram is forged, corrupt or from another swarm. */
    NOT_AUTHENTIC,
    /** The datagram is a duplicate, or older than the replay window. */
    REPLAYED,
    /** The queue was full. */
    OVERFLOW,
    /** The operating system reported an error. */
    FAILED
}
