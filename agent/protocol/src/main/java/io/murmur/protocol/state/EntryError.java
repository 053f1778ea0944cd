package io.murmur.protocol.state;

/** Why an encoded {@link Entry} is malformed. */
public enum EntryError {
    /** The input is shorter than a header, or its length does not match the header. */
    LENGTH,
    /** The seal is too long. */
    SEAL,
    /** The version is not positive. */
    VERSION,
    /** The kind or the scope is unknown. */
    KIND,
    /** The key is empty or too long. */
    KEY,
    /** The value is too long, or invalid for its kind. */
    VALUE
}
