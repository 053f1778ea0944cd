package io.murmur.sidecar.authority;

import io.murmur.hierarchical.voting.epoch.EpochVoter;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.security.VoteSignatures;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An agent asks the authority for a passport.
 *
 * @param key the agent's public key
 * @param name of the agent, for humans
 * @param signature the agent's, so that nobody asks with the key of another one
 */
public record Request(Bytes key, String name, Bytes signature) {
    private static final int FORMAT = 1;
    private static final int SIGNATURE_BYTES = 64;
    private static final String SUFFIX = ".request";

    /** Returns the request of an agent. */
    public static Request of(OwnerKey key, String name) {
        Request unsigned = new Request(key.publicKey(), name, Bytes.NONE);
        return new Request(unsigned.key, name, key.sign(unsigned.subject(new Hasher())));
    }

    /** Writes the request into a folder, under the agent's name. Returns where it is. */
    public Path write(Path folder) throws SwarmFileException {
        Path file = folder.resolve(fileName() + SUFFIX);
        SwarmFile.REQUEST.replace(file, this);
        return file;
    }

    /** A name may hold anything, but a shell that expands {@code *.request} must not find an option or a path. */
    private String fileName() {
        String safe = name.replaceAll("[^\\p{L}\\p{N}._-]", "_").replaceFirst("^[.-]+", "");
        return safe.isEmpty() ? "agent" : safe;
    }

    private RecordWriter unsigned() {
        return new RecordWriter().u8(FORMAT).bytes(key).text(name);
    }

    private Hash subject(Hasher hasher) {
        byte[] bytes = unsigned().toArray();
        return hasher.hash(Domain.REQUEST, bytes, 0, bytes.length);
    }

    /** Returns whether the owner of the key asks. */
    public boolean isGenuine(Hasher hasher) {
        return new VoteSignatures().isBy(key, subject(hasher), signature);
    }

    /** Returns the only encoding. */
    Bytes encode() {
        return unsigned().bytes(signature).toBytes();
    }

    /** Reads a request; null if the bytes are none. Its signature may still be forged. */
    static @Nullable Request read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        Request request = new Request(
                from.bytes(EpochVoter.KEY_BYTES), from.text(Member.NAME_BYTES_MAX), from.bytes(SIGNATURE_BYTES));
        return from.isWhole() ? request : null;
    }
}
