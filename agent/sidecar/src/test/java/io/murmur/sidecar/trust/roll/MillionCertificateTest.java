package io.murmur.sidecar.trust.roll;

import static io.murmur.sidecar.trust.roll.TestRoll.AUTHORITY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bls.Bls;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.Roll;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import supranational.blst.P1;
import supranational.blst.P2;
import supranational.blst.Scalar;

/** Prints how long a large roll takes to load, and its certificate to verify. {@code census.agents} sets the size. */
@Tag("campaign")
class MillionCertificateTest {
    private static final int AGENTS = Integer.getInteger("census.agents", 1_000_000);
    private static final String SUITE = "BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_";

    @Test
    void aCertificateThatEveryAgentSignedVerifiesWithRealKeys(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("roll");
        RollFile.write(file, rows(), AUTHORITY);
        long start = System.nanoTime();
        Roll roll = RollFile.read(file, AUTHORITY.publicKey());
        System.out.printf(
                "loading a roll of %,d agents, %,d bytes: %,d ms%n", AGENTS, Files.size(file), millisSince(start));
        Bytes encoded = certificate(roll).encode();
        assertTrue(encoded.length() < AGENTS / 8 + 1_000);
        for (int run = 1; run <= 3; run++) {
            start = System.nanoTime();
            assertEquals(CensusCertificate.Validity.VALID, verify(encoded, roll));
            System.out.printf(
                    "verifying its certificate of %,d bytes, run %d: %,d ms%n",
                    encoded.length(), run, millisSince(start));
        }
        byte[] changed = encoded.toArray();
        changed[changed.length - Bls.SIGNATURE_BYTES - 2] ^= 1;
        assertEquals(CensusCertificate.Validity.WRONG_SIGNATURE, verify(Bytes.of(changed), roll));
    }

    /** Agent n has the secret n, so each key is one addition away from the last. */
    private static List<RollRow> rows() {
        List<RollRow> rows = new ArrayList<>();
        P1 generator = P1.generator();
        P1 key = new P1();
        for (int agent = 1; agent <= AGENTS; agent++) {
            rows.add(new RollRow(
                    new Writer(agent, 0), Bytes.of(key.add(generator).serialize()), 1));
        }
        return rows;
    }

    /** The sum of all signatures is the signature of the sum of all secrets. */
    private static CensusCertificate certificate(Roll roll) {
        CensusQuestion question = TestRoll.question(roll);
        byte[] subject = new RecordWriter()
                .hash(CensusQuestion.subject(question.id(new Hasher()), 1, new Hasher()))
                .toArray();
        Scalar secrets = new Scalar(BigInteger.valueOf(AGENTS * (AGENTS + 1L) / 2));
        BitSet places = new BitSet();
        places.set(0, AGENTS);
        return CensusCertificate.of(
                question,
                1,
                places,
                Bytes.of(new P2().hash_to(subject, SUITE).sign_with(secrets).compress()));
    }

    private static CensusCertificate.Validity verify(Bytes encoded, Roll roll) {
        return Objects.requireNonNull(CensusCertificate.read(encoded))
                .verify(roll, AUTHORITY.publicKey(), new VoteSignatures(), new Hasher());
    }

    private static long millisSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }
}
