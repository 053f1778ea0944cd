package io.murmur.protocol.identity;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;

/** A record that is encoded as its fields, followed by a signature of their hash. */
public interface SignedRecord {
    /** Returns the hash's domain, which keeps a signature from being valid for another kind of record. */
    Domain domain();

    /** Returns a new writer with the signed fields. */
    RecordWriter unsigned();

    Bytes signature();

    /** Returns the hash that is signed. */
    default Hash subject(Hasher hasher) {
        return unsigned().digest(domain(), hasher);
    }

    default boolean isSignedBy(Bytes signer, SignatureCheck signatures, Hasher hasher) {
        return signatures.verify(signer, subject(hasher), signature());
    }

    /** Returns the canonical encoding. */
    default Bytes encode() {
        return unsigned().bytes(signature()).toBytes();
    }
}
