package io.murmur.hierarchical.tree.wire;

/** The result of decoding an election message. */
public sealed interface DecodeResult {
    /** The bytes are the canonical encoding of a message. */
    record Read(ElectionMessage message) implements DecodeResult {}

    /** The bytes are malformed. */
    record Rejected(DecodeError error) implements DecodeResult {}
}
