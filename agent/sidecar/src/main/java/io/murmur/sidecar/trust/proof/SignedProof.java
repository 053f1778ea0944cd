package io.murmur.sidecar.trust.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Several agents' statements about one key, as {@code docs/internals/protocol/proofs.md} specifies them.
 *
 * <p>Decoding verifies every path and signature, so no caller can read a field that is not signed. Whether the signers
 * deserve trust is for a {@link ProofPolicy} to say.
 */
public record SignedProof(KeyClaim claim, List<Statement> statements) {
    public static final int SIGNERS_MAX = 16;
    public static final int FILE_BYTES_MAX = 1 << 20;

    private static final Comparator<Statement> BY_KEY =
            Comparator.comparing(statement -> statement.publicKey().toArray(), Arrays::compareUnsigned);

    public Bytes encode() {
        RecordWriter to = claim.encoded().u8(statements.size());
        statements.stream().sorted(BY_KEY).forEach(statement -> statement.write(to));
        return to.toBytes();
    }

    /** Returns the text of the file. */
    public String text() {
        return SwarmFile.PROOF.text(encode());
    }

    /** Reads a file in any encoding, and verifies it as {@link #decode} does. */
    public static SignedProof parse(byte[] file, SignatureCheck signatures) throws NotProvedException {
        try {
            return decode(SwarmFile.PROOF.parse(new String(file, StandardCharsets.ISO_8859_1)), signatures);
        } catch (SwarmFileException e) {
            throw new NotProvedException("the file " + e.getMessage());
        }
    }

    /** Returns a proof whose statements are by distinct keys, are signed, and all show its claim. */
    public static SignedProof decode(Bytes bytes, SignatureCheck signatures) throws NotProvedException {
        Hasher hasher = new Hasher();
        RecordReader from = new RecordReader(bytes);
        NotProvedException.unless(from.u8() == KeyClaim.FORMAT, "the proof has an unsupported format version");
        KeyClaim claim = KeyClaim.read(from, hasher);
        int count = from.u8();
        from.check(count >= 1 && count <= SIGNERS_MAX);
        List<Statement> statements = from.list(count, Statement::read);
        NotProvedException.unless(from.isComplete(), "the proof is malformed");
        for (int i = 0; i < count; i++) {
            NotProvedException.unless(
                    i == 0 || BY_KEY.compare(statements.get(i - 1), statements.get(i)) < 0,
                    "a signer repeats, or is out of order");
            statements.get(i).verify(claim, signatures, hasher);
        }
        claim.verifyEntry(hasher);
        return new SignedProof(claim, statements);
    }
}
