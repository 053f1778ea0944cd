package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.SignedRecord;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An agent's request for a passport, the equivalent of a certificate signing request.
 *
 * @param key the agent's public key
 * @param name the agent's human-readable name
 * @param signature proves that the requester has the private key
 */
public record PassportRequest(Bytes key, String name, Bytes signature) implements SignedRecord {
    private static final int FORMAT = 1;
    private static final int SIGNATURE_BYTES = 64;
    private static final String SUFFIX = ".request";

    /** Creates a signed request. */
    public static PassportRequest of(OwnerKey key, String name) {
        PassportRequest unsigned = new PassportRequest(key.publicKey(), name, Bytes.NONE);
        return new PassportRequest(unsigned.key, name, key.sign(unsigned.subject(new Hasher())));
    }

    /** Writes the request to {@code NAME.request} in a directory, and returns the path. */
    public Path write(Path directory) throws SwarmFileException {
        Path file = directory.resolve(fileName() + SUFFIX);
        SwarmFile.REQUEST.replace(file, this);
        return file;
    }

    /** Sanitises the name, so that a shell that expands {@code *.request} never sees an option or a path. */
    private String fileName() {
        String safe = name.replaceAll("[^\\p{L}\\p{N}._-]", "_").replaceFirst("^[.-]+", "");
        return safe.isEmpty() ? "agent" : safe;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter().u8(FORMAT).bytes(key).text(name);
    }

    @Override
    public Domain domain() {
        return Domain.REQUEST;
    }

    /** Returns whether the signature matches the key. */
    public boolean hasValidSignature(Hasher hasher) {
        return new VoteSignatures().verify(key, subject(hasher), signature);
    }

    /** Decodes a request without checking its signature. Returns null if the bytes are malformed. */
    static @Nullable PassportRequest read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        return from.ifComplete(new PassportRequest(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.text(Member.NAME_BYTES_MAX),
                from.bytes(SIGNATURE_BYTES)));
    }
}
