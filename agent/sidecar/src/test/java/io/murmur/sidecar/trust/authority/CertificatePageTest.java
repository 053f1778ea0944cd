package io.murmur.sidecar.trust.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.QuorumLevel;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import io.murmur.voting.proof.CertificateCheck;
import io.murmur.voting.proof.CertificateCheck.Verification;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A verifier written from docs/internals/protocol/certificates.md agrees with Murmur's, on the page's example and on
 * random certificates.
 */
class CertificatePageTest {
    private final IndependentVerifier independent = new IndependentVerifier();
    private final String page = Files.readString(Page.root().resolve("docs/internals/protocol/certificates.md"));
    private final String example = page.substring(page.indexOf("## Example"));

    CertificatePageTest() throws IOException {}

    private static @Nullable String murmurVerdict(byte[] record, byte[] authority) {
        Verification finding =
                new CertificateCheck(new VoteSignatures(), new Hasher()).check(Bytes.of(record), Bytes.of(authority));
        if (!(finding instanceof Verification.Accepted accepted)) {
            return null;
        }
        int choice = accepted.result().choice();
        return accepted.question().text() + ": "
                + (choice == 0 ? "no quorum" : accepted.question().choices().get(choice - 1));
    }

    @Test
    void theExampleIsAcceptedWithTheValuesThatThePageGives() {
        byte[] record = IndependentVerifier.unwrap(example, "CERTIFICATE");
        byte[] authority = IndependentVerifier.unwrap(example, "AUTHORITY PUBLIC KEY");
        assertEquals("roll out v2: accept", independent.check(record, authority));
        assertEquals("roll out v2: accept", murmurVerdict(record, authority));
        independent.values.forEach((name, value) ->
                assertTrue(example.contains("| " + name + " | `" + value + "` |"), name + " is " + value));
    }

    @Test
    void theExampleIsWhatMurmurWrites() {
        SignedRecords signed = new SignedRecords(5);
        List<Standing> standings = List.of(
                new Standing(0, 1_000, 1_000, 1_000, -1, 0),
                new Standing(1, 9_000, 1_000, 1_000, -1, 0),
                new Standing(2, 1_000, 1_000, 1_000, -1, Standing.NEVER),
                new Standing(3, 2_000, 1_000, 700, -1, 0),
                new Standing(4, 1_000, 1_000, 1_000, -1, 0));
        Epoch epoch = signed.epoch(null, WeightRule.BALANCED, QuorumLevel.TWO_THIRDS, standings);
        DecisionProof record =
                signed.record(epoch, List.of(), new int[] {1, 1, 0, 1, 2}, voter -> voter != 0 && voter != 2);
        assertTrue(example.contains(indented(SwarmFile.CERTIFICATE.text(record))));
        assertTrue(example.contains(indented(SwarmFile.AUTHORITY.text(signed.authority()))));
    }

    private static String indented(String file) {
        return file.lines().skip(1).map(line -> "    " + line).collect(Collectors.joining("\n"));
    }

    @Test
    @Tag("slow")
    void changingAnyByteOfTheExampleInvalidatesIt() {
        byte[] record = IndependentVerifier.unwrap(example, "CERTIFICATE");
        byte[] authority = IndependentVerifier.unwrap(example, "AUTHORITY PUBLIC KEY");
        for (int at = 0; at < record.length; at++) {
            byte[] changed = record.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            assertNull(independent.check(changed, authority), "byte " + at);
        }
    }

    @Test
    @Tag("thorough")
    void bothCheckersAgreeOnAnyWeightsLinksAndSigners() {
        int accepted = 0;
        int seeds = 100;
        for (int seed = 0; seed < seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int size = random.nextInt(1, 13);
            SignedRecords signed = new SignedRecords(size);
            Epoch first = epoch(signed, null, size, random);
            Epoch last = random.nextBoolean() ? first : epoch(signed, first, size, random);
            List<EpochTrail.Link> links = last.equals(first) ? List.of() : List.of(signed.link(first, last));
            int[] answers = IntStream.range(0, size)
                    .map(_ -> Math.max(1, random.nextInt(-8, 4)))
                    .toArray();
            byte[] record = signed.record(first, links, answers, voter -> voter == 0 || random.nextInt(5) > 0)
                    .encode()
                    .toArray();

            String verdict = independent.check(record, signed.authority().toArray());
            assertEquals(murmurVerdict(record, signed.authority().toArray()), verdict, "seed " + seed);
            String weights = last.voters().stream()
                    .map(voter -> String.valueOf(voter.weight()))
                    .collect(Collectors.joining(", "));
            assertEquals(weights, independent.values.get("weights"), "seed " + seed);
            assertEquals(String.valueOf(last.voterSet().quorum()), independent.values.get("quorum"), "seed " + seed);
            accepted += verdict == null ? 0 : 1;
        }
        assertTrue(accepted > seeds / 5 && accepted < seeds * 9 / 10, accepted + " were accepted");
    }

    private static Epoch epoch(SignedRecords signed, @Nullable Epoch before, int size, SplittableRandom random) {
        int honestyMax = random.nextInt(4) == 0 ? 0 : 1_000;
        List<Standing> standings = IntStream.range(0, size)
                .mapToObj(voter -> new Standing(
                        random.nextInt(4) == 0 ? 0 : voter,
                        1_000 << random.nextInt(12),
                        random.nextInt(honestyMax + 1),
                        random.nextInt(1_001),
                        -1,
                        voter > 0 && random.nextInt(8) == 0 ? Standing.NEVER : 0))
                .toList();
        if (random.nextInt(3) == 0) {
            List<Standing> scored = standings.stream()
                    .map(each -> each.withScores(List.of(each.presence(), each.honesty())))
                    .toList();
            FactorRule factors = FactorRule.parse(List.of("speed=45", "honesty=55:1h"));
            return signed.epoch(before, WeightRule.FACTORS, factors, QuorumLevel.TWO_THIRDS, scored);
        }
        WeightRule rule = random.nextInt(4) == 0 ? WeightRule.STAKE : WeightRule.BALANCED;
        return signed.epoch(before, rule, List.of(QuorumLevel.values()).get(random.nextInt(3)), standings);
    }
}
