package io.murmur.protocol.wire;

/** Why a datagram is malformed. */
public enum Malformed {
    /** The datagram is shorter than the header. */
    SHORT,
    /** The protocol version is unsupported. */
    VERSION,
    /** The header's flags are unknown, or do not match the messages. */
    FLAGS,
    /** A message is of an unknown kind. */
    KIND,
    /** A message extends beyond the end of the datagram. */
    TRUNCATED,
    /** A field is out of range. */
    RANGE,
    /** A string is not canonical UTF-8, or is not a valid zone. */
    TEXT,
    /** An entry is malformed. */
    ENTRY
}
