package io.murmur.sidecar.cli.authority;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.Question;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An authority founds a swarm using only files, and a third party verifies that swarm's decisions. */
class AuthorityCommandsTest {
    private final Hasher hasher = new Hasher();
    private final SecureRandom random = new SecureRandom();
    private final List<OwnerKey> agents =
            Stream.generate(() -> OwnerKey.generate(random, hasher)).limit(7).toList();

    @TempDir
    private Path folder;

    private String output = "";

    private int run(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code = Murmur.run(out, out, arguments);
        output = text.toString();
        return code;
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    /** Runs a {@code ca} subcommand with the authority's key. */
    private int ca(String command, List<String> files, String... options) {
        List<String> all = new ArrayList<>(List.of("ca", command, "--key", file("authority.key")));
        all.addAll(files);
        all.addAll(Arrays.asList(options));
        return run(all.toArray(String[]::new));
    }

    private List<String> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(Path::toString)
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    @BeforeEach
    void createAuthorityAndRequests() throws IOException {
        assertEquals(0, run("ca", "init", "--out", folder.toString()), output);
        for (int agent = 0; agent < agents.size(); agent++) {
            PassportRequest.of(agents.get(agent), "agent-" + agent).write(folder);
        }
    }

    @Test
    void initSuggestsPassportsWithoutAVote() {
        assertEquals(0, run("ca", "init", "--out", file("second")), output);
        assertTrue(output.lines().anyMatch("next: murmur ca issue *.request"::equals), output);
    }

    @Test
    void revokingThePassportOfAnIssuerWarnsOfTheAgentsThatItEnrolled() throws IOException {
        assertEquals(0, ca("issue", files(".request")), output);
        assertEquals(0, ca("delegate", List.of(file("agent-1.request"))), output);

        assertEquals(0, ca("revoke", files(".passport")), output);
        List<String> warnings =
                output.lines().filter(line -> line.startsWith("warning")).toList();
        assertEquals(1, warnings.size(), output);
        assertTrue(warnings.getFirst().contains("agent-1 is an issuer"), output);
    }

    private void found() throws IOException {
        assertEquals(0, ca("issue", files(".request"), "--voter"), output);
        assertEquals(0, ca("found", files(".passport"), "--out", file("founding.epoch")), output);
    }

    /** Writes a certificate in which six of seven voters chose the first answer, and five signed. */
    private void decide(String name) throws IOException {
        SignedEpoch founding = SwarmFile.FOUNDING.read(folder.resolve("founding.epoch"));
        Epoch epoch = founding.epoch();
        Bytes key = Bytes.of(new byte[] {1});
        Bytes question = new Question("roll out\u001B[2J v2", Question.YES_OR_NO, 1_000).encode();
        Hash id = Question.id(key.toArray(), question, hasher);
        QuestionResult result = QuestionResult.of(id, new int[] {1, 1, 1, 1, 1, 1, 0}, epoch.voterSet(), false);
        Block block =
                Block.of(0, 0, Hash.ZERO, 1_800_000_000_000L, List.of(result), VoterReport.NONE, Hash.ZERO, hasher);
        List<Vote> precommits = new ArrayList<>();
        for (int voter = 0; voter < 5; voter++) {
            Bytes voterKey = epoch.voters().get(voter).key();
            OwnerKey agent = agents.stream()
                    .filter(one -> one.publicKey().equals(voterKey))
                    .findFirst()
                    .orElseThrow();
            Vote vote = new Vote(0, 0, voter, Phase.PRECOMMIT, new BlockChoice(block.hash(), -1), Bytes.NONE);
            precommits.add(vote.signed(agent.sign(vote.subject(epoch.hash(), hasher))));
        }
        SwarmFile.CERTIFICATE.create(
                folder.resolve(name),
                new DecisionProof(
                        new EpochTrail(founding, List.of()), key, question, new Certificate(block, 0, precommits)));
    }

    @Test
    void aNewVoterSetReplacesTheOneGivenWithAfter() throws IOException {
        found();
        String current = file("founding.epoch");
        assertEquals(
                0,
                run(
                        "ca",
                        "found",
                        file("agent-1.passport"),
                        file("agent-2.passport"),
                        "--key",
                        file("authority.key"),
                        "--after",
                        current,
                        "--out",
                        file("next.epoch")),
                output);
        Epoch next = SwarmFile.FOUNDING.read(folder.resolve("next.epoch")).epoch();
        assertTrue(next.replaces(SwarmFile.FOUNDING.read(Path.of(current)).epoch()));
        assertEquals(2, next.voters().size());
    }

    @Test
    void aThirdPartyVerifiesADecision() throws IOException {
        found();
        assertTrue(output.contains("2 of these voters may fail"), output);
        decide("v2.certificate");

        assertEquals(0, run("verify", file("v2.certificate"), "--authority", file("authority.pub")), output);
        assertTrue(
                output.contains("question  roll out [2J v2\nresult    accept\ntime      2027-01-15T08:00:00Z\n"),
                output);

        assertEquals(
                0,
                run(
                        "verify",
                        file("v2.certificate"),
                        "--authority",
                        file("authority.pub"),
                        "--json",
                        "--passport",
                        file("agent-3.passport")));
        JsonNode decision = new ObjectMapper().readTree(output).get("decision");
        assertEquals("accept", decision.get("choice").asText());
        assertEquals(5, decision.get("quorum").asInt());
        assertEquals(7, decision.get("voters").size());
        assertEquals(List.of("agent-3"), decision.findValuesAsText("name"));
    }

    @Test
    void aVoterThatWasRevokedAfterItsAppointmentDoesNotCount() throws IOException {
        found();
        decide("v2.certificate");
        Epoch epoch = SwarmFile.FOUNDING.read(folder.resolve("founding.epoch")).epoch();
        long signer = OwnerKey.idOf(epoch.voters().getFirst().key());
        long other = OwnerKey.idOf(epoch.voters().getLast().key());
        TestAuthority authority = new TestAuthority(folder);
        String certificate = file("v2.certificate");
        String trusted = "--authority=" + authority.publicFile();

        assertEquals(0, run("verify", certificate, trusted));
        assertTrue(output.contains("Revocations were not checked"), output);
        assertEquals(0, run("verify", certificate, trusted, authority.revocations(epoch.millis() + 1, other)));
        assertEquals(0, run("verify", certificate, trusted, authority.revocations(epoch.millis() - 1, signer)));
        assertEquals(1, run("verify", certificate, trusted, authority.revocations(epoch.millis() + 1, signer)));
        assertTrue(output.contains("without those that are revoked"), output);
    }

    @Test
    void verifyRejectsDamagedCertificatesAndThoseOfAnotherAuthority() throws IOException {
        found();
        decide("v2.certificate");
        Path other = folder.resolve("other");
        assertEquals(0, run("ca", "init", "--out", other.toString()));
        assertEquals(
                Failure.NEGATIVE, run("verify", file("v2.certificate"), "--authority", file("other/authority.pub")));
        assertEquals("REFUSED: this authority did not sign its voters\n", output);

        String text = Files.readString(folder.resolve("v2.certificate"));
        Path cut = Files.writeString(folder.resolve("cut.certificate"), text.substring(0, text.length() / 2));
        assertEquals(Failure.NEGATIVE, run("verify", cut.toString(), "--authority", file("authority.pub"), "--json"));
        assertEquals(
                "unreadable", new ObjectMapper().readTree(output).get("reason").asText());

        assertEquals(Failure.MISUSE, run("verify", file("none"), "--authority", file("authority.pub")));
        assertEquals("murmur: there is no file " + file("none") + "\n", output);
        assertEquals(Failure.MISUSE, run("verify", file("v2.certificate"), "--authority", file("agent-1.passport")));
        assertTrue(output.endsWith("contains a murmur passport, not a murmur authority public key\n"), output);
    }

    @Test
    void theSecretKeyIsOwnerOnlyAndNeverOverwritten() throws IOException {
        Path secret = folder.resolve("authority.key");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
        byte[] bytes = Files.readAllBytes(secret);
        assertEquals(Failure.NEGATIVE, run("ca", "init", "--out", folder.toString()));
        Files.delete(folder.resolve("authority.pub"));
        assertEquals(Failure.NEGATIVE, run("ca", "init", "--out", folder.toString()));
        assertArrayEquals(bytes, Files.readAllBytes(secret));
        assertFalse(Files.exists(folder.resolve("authority.pub")), "a key that does not fit the secret");
    }

    @Test
    void aSwarmIsFoundedOnce() throws IOException {
        found();
        byte[] founding = Files.readAllBytes(folder.resolve("founding.epoch"));
        assertEquals(Failure.NEGATIVE, ca("found", files(".passport"), "--out", file("founding.epoch")));
        assertArrayEquals(founding, Files.readAllBytes(folder.resolve("founding.epoch")));
    }

    @Test
    void aRequestWithAnotherAgentsKeyIsRejected() throws IOException {
        PassportRequest honest = SwarmFile.REQUEST.read(folder.resolve("agent-1.request"));
        new PassportRequest(honest.key(), "mallory", honest.signature()).write(folder);
        assertEquals(Failure.NEGATIVE, ca("issue", files(".request")));
        assertTrue(output.contains("mallory.request is forged"), output);
        assertEquals(List.of(), files(".passport"), "nothing is half done");
    }

    @Test
    void aPassportIsNotReplacedByThatOfAnotherAgent() throws IOException {
        assertEquals(0, ca("issue", List.of(file("agent-1.request"))));
        assertEquals(0, ca("issue", List.of(file("agent-1.request"))), "a new one for the same agent");
        PassportRequest.of(agents.get(2), "agent-1").write(folder);
        assertEquals(Failure.NEGATIVE, ca("issue", List.of(file("agent-1.request"))));
        assertTrue(output.contains("is the passport of another agent"), output);
    }

    @Test
    void aRevocationCoversThePassportAndEarlierOnes() throws IOException {
        assertEquals(0, ca("issue", List.of(file("agent-1.request"))), output);
        Passport first = SwarmFile.PASSPORT.read(folder.resolve("agent-1.passport"));
        assertEquals(0, ca("issue", List.of(file("agent-1.request"), file("agent-2.request"))), output);
        assertEquals(0, ca("revoke", files(".passport")), output);
        assertTrue(
                output.endsWith("next, at any one agent: murmur revoke " + file("agent-1.revocation") + " "
                        + file("agent-2.revocation") + "\n"),
                output);
        Revocation revocation = SwarmFile.REVOCATION.read(folder.resolve("agent-1.revocation"));
        Bytes authority = SwarmFile.AUTHORITY.read(folder.resolve("authority.pub"));
        assertTrue(revocation.isSignedBy(authority, new VoteSignatures(), hasher));
        assertTrue(revocation.covers(first, hasher));
        assertTrue(revocation.covers(SwarmFile.PASSPORT.read(folder.resolve("agent-1.passport")), hasher));
        assertFalse(revocation.covers(SwarmFile.PASSPORT.read(folder.resolve("agent-2.passport")), hasher));
    }

    @Test
    void onlyPassportsOfThisAuthorityAreRevoked() throws IOException {
        Authority other = new Authority(agents.getFirst(), InstantSource.system(), random);
        PassportRequest request = SwarmFile.REQUEST.read(folder.resolve("agent-1.request"));
        SwarmFile.PASSPORT.create(folder.resolve("foreign"), other.issue(request, "ann", 1, Duration.ofDays(30)));
        assertEquals(0, ca("issue", List.of(file("agent-2.request"))), output);
        assertEquals(Failure.NEGATIVE, ca("revoke", List.of(file("agent-2.passport"), file("foreign"))));
        assertTrue(output.contains("foreign is not signed by this authority"), output);
        assertEquals(List.of(), files(".revocation"), "nothing is half done");
    }

    @Test
    void aRenewedPassportKeepsItsVoteUnlessOverridden() throws IOException {
        List<String> request = List.of(file("agent-1.request"));
        Path passport = folder.resolve("agent-1.passport");
        assertEquals(0, ca("issue", request, "--voter", "--weight", "3", "--principal", "ops"), output);
        assertEquals(0, ca("issue", request), output);
        assertEquals(3, SwarmFile.PASSPORT.read(passport).weight());
        assertEquals("ops", SwarmFile.PASSPORT.read(passport).principal());
        assertEquals(0, ca("issue", request, "--no-voter"), output);
        assertFalse(SwarmFile.PASSPORT.read(passport).votes());
    }

    @Test
    void foundRejectsARevokedPassport() throws IOException {
        assertEquals(0, ca("issue", files(".request"), "--voter"), output);
        assertEquals(0, ca("revoke", List.of(file("agent-1.passport"))), output);
        assertEquals(Failure.NEGATIVE, ca("found", files(".passport"), "--out", file("founding.epoch")));
        assertTrue(output.contains("agent-1.passport is revoked by"), output);
    }

    @Test
    void onlyValidPassportsOfThisAuthorityFoundASwarm() throws IOException {
        OwnerKey key = SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key"));
        PassportRequest request = SwarmFile.REQUEST.read(folder.resolve("agent-1.request"));
        Instant longAgo = Instant.parse("2020-01-01T00:00:00Z");
        Authority past = new Authority(key, InstantSource.fixed(longAgo), random);
        SwarmFile.PASSPORT.create(folder.resolve("old"), past.issue(request, "ann", 1, Duration.ofDays(30)));
        assertEquals(Failure.NEGATIVE, ca("found", List.of(file("old"))));
        assertTrue(output.contains("old expired at 2020-01-31T00:00:00Z"), output);

        Authority other = new Authority(agents.getFirst(), InstantSource.system(), random);
        SwarmFile.PASSPORT.create(folder.resolve("foreign"), other.issue(request, "ann", 1, Duration.ofDays(30)));
        assertEquals(Failure.NEGATIVE, ca("found", List.of(file("foreign"))));
        assertTrue(output.contains("foreign is not signed by this authority"), output);

        assertEquals(0, ca("issue", List.of(file("agent-1.request"))));
        assertEquals(Failure.NEGATIVE, ca("found", List.of(file("agent-1.passport"))), "it has no vote");
        assertFalse(Files.exists(Path.of("founding.epoch")));
    }
}
