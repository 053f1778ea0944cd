package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import java.util.Base64;

/** Compares the readable fields of a proof inside another document with its encoded entry and path. */
public final class ProofFields {
    private ProofFields() {}

    /** Returns whether all fields are true. The entry must already be verified as present under this swarm root. */
    public static boolean match(ProofDocument proof, Hash root) {
        byte[] path = Base64.getDecoder().decode(proof.proof());
        byte[] bytes = Base64.getDecoder().decode(String.valueOf(proof.entry()));
        return Entry.decode(bytes, 0, bytes.length, new Hasher(), Limits.DEFAULT)
                        instanceof Entry.Decoding.Decoded(Entry entry)
                && proof.equals(new ProofDocument(
                        "present",
                        Encodings.base64(entry.keyBytes()),
                        "swarm",
                        entry.key().hex(),
                        "swarm",
                        root.hex(),
                        Encodings.base64(path),
                        path.length,
                        Encodings.base64(entry.encode()),
                        EntryDocument.of(entry),
                        null));
    }
}
