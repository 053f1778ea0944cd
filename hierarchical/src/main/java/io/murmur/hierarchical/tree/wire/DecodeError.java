package io.murmur.hierarchical.tree.wire;

/** Why an election message could not be decoded. */
public enum DecodeError {
    /** The version is unsupported. */
    VERSION,
    /** The message kind is unknown. */
    KIND,
    /** The input ends inside the message. */
    TRUNCATED,
    /** Bytes follow the message. */
    SURPLUS,
    /** A field is out of range, ids or indexes are unordered, or mutually exclusive fields are both set. */
    RANGE
}
