package io.murmur.sidecar.trust.proof;

import static io.murmur.sidecar.trust.proof.SampleProofs.AUTHORITY;
import static io.murmur.sidecar.trust.proof.SampleProofs.MILLIS;
import static io.murmur.sidecar.trust.proof.SampleProofs.absence;
import static io.murmur.sidecar.trust.proof.SampleProofs.bytes;
import static io.murmur.sidecar.trust.proof.SampleProofs.claim;
import static io.murmur.sidecar.trust.proof.SampleProofs.key;
import static io.murmur.sidecar.trust.proof.SampleProofs.passport;
import static io.murmur.sidecar.trust.proof.SampleProofs.policy;
import static io.murmur.sidecar.trust.proof.SampleProofs.proof;
import static io.murmur.sidecar.trust.proof.SampleProofs.put;
import static io.murmur.sidecar.trust.proof.SampleProofs.sealedInBatch;
import static io.murmur.sidecar.trust.proof.SampleProofs.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.feature.proof.ProofReport;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SignedProofTest {
    private static final KeyClaim BALANCE = claim(sealedInBatch(put("balance", "100")));

    @Test
    void anAlteredFileIsRefusedOrSaysTheSame() throws Exception {
        alter(2_000);
    }

    @Test
    @Tag("slow")
    void soAreAHundredThousand() throws Exception {
        alter(100_000);
    }

    /** Each file gets a right checksum again, as a forger's would. */
    private static void alter(int files) throws NotProvedException {
        Random random = new Random(files);
        VoteSignatures signatures = new VoteSignatures();
        for (SignedProof proof : List.of(proof(BALANCE), proof(absence("balance")))) {
            ProofReport genuine = ProofReport.of(bytes(proof.text()), policy(1), MILLIS, signatures);
            for (int i = 0; i < files / 2; i++) {
                String file = SwarmFile.PROOF.text(altered(proof.encode(), random));
                try {
                    assertEquals(genuine, ProofReport.of(bytes(file), policy(1), MILLIS, signatures), file);
                } catch (NotProvedException e) {
                    assertEquals(1, String.valueOf(e.getMessage()).lines().count());
                }
            }
        }
    }

    private static Bytes altered(Bytes bytes, Random random) {
        int at = random.nextInt(bytes.length());
        int kind = random.nextInt(5);
        int length = kind < 2 ? 1 : 1 + random.nextInt(Math.min(64, bytes.length() - at));
        RecordWriter to = new RecordWriter().bytes(bytes.part(0, at));
        switch (kind) {
            case 0 -> to.u8((bytes.at(at) ^ (1 << random.nextInt(8))) & 0xFF);
            case 1 -> to.u8(random.nextInt(256));
            case 2 -> to.bytes(bytes.part(random.nextInt(bytes.length() - length), length));
            case 3 -> to.bytes(bytes.part(at, length)).bytes(bytes.part(at, length));
            default -> {}
        }
        return to.bytes(bytes.part(at + length, bytes.length() - at - length)).toBytes();
    }

    @Test
    @Tag("slow")
    void amongAMillionKeysThreeSignersNeedAtMostEightKilobytes() throws Exception {
        State state = state(BALANCE, 999_999);
        List<Statement> statements = IntStream.range(0, 3)
                .mapToObj(i -> Statement.sign(BALANCE, state, key(i), passport(AUTHORITY, i), MILLIS))
                .toList();
        byte[] file = bytes(new SignedProof(BALANCE, statements).text());
        System.out.println("a proof by three signers among " + state.size() + " keys has " + file.length + " bytes");

        assertEquals(
                "present",
                ProofReport.of(file, policy(3), MILLIS, new VoteSignatures()).verdict());
        assertTrue(file.length <= 8_000, file.length + " bytes");
    }
}
