package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.testing.CommandRun.at;
import static io.murmur.sidecar.testing.TestSwarm.awaitTrouble;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real agents become issuers and voters without a file being copied, and share their join tokens. */
class IssuersIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Path folder;
    private final TestAuthority authority;
    private final String key;
    private String settings = "{}";

    IssuersIT(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
        this.key = authority.keyOption();
    }

    private Sidecar start(String name, String token, Observer... observers) {
        String security =
                "security: {envelopeMin: 3, admission: passport, passport: '%s', joinToken: '%s', deliverKey: true}"
                        .formatted(folder.resolve(name + "/agent.passport"), token);
        String bind = "agent: {bind: '127.0.0.1:%d'}".formatted(Ports.free());
        return swarm.start(swarm.config(settings, authority.settings(name), security, bind), observers);
    }

    private Sidecar startFirst(Observer... observers) {
        Sidecar first = start("first", "", observers);
        at(first, "delegate", "--member=self", "--days=100", key).assertSuccess();
        return first;
    }

    @Test
    void anAgentWithoutSeedsCallsNoKeyAbsentUntilItIsAdmitted() throws Exception {
        Sidecar first = start("first", "");
        Requests api = Requests.to(first);
        Eventually.until(() -> api.get("/v1/entries/key").statusCode() == 503);

        at(first, "delegate", "--member=self", key).assertSuccess();

        Eventually.until(() -> api.get("/v1/entries/key").statusCode() == 404);
    }

    /** Retries, because the second may have refused the first before that had loaded its own passport. */
    private void delegateSecond(Sidecar first) {
        CommandRun.soon(first, "delegate", "--member=second", key);
    }

    private static JoinTokenDocument invite(Sidecar issuer, String uses) {
        return Json.read(
                at(issuer, "invite", "--uses=" + uses, "--ttl=never", "--json").assertSuccess(),
                JoinTokenDocument.class);
    }

    /** Returns a token that only one issuer is asked for. */
    private static String only(Sidecar issuer, JoinTokenDocument created) throws JoinException {
        HostPort seed = HostPort.parse(Addresses.text(issuer.node().self().address()));
        return new JoinToken(JoinToken.parse(String.valueOf(created.token())).key(), seed).text();
    }

    /** Returns the uses of a token that an issuer knows, or -1 if it does not list the token. */
    private static int used(Sidecar issuer, JoinTokenDocument token) {
        return Json.read(at(issuer, "invite", "list", "--json").assertSuccess(), JoinTokensDocument.class)
                .tokens()
                .stream()
                .filter(each -> each.id().equals(token.id()))
                .mapToInt(JoinTokenDocument::used)
                .findAny()
                .orElse(-1);
    }

    private static Set<String> voters(Sidecar agent) {
        return Json.read(at(agent, "voters", "--json").assertSuccess(), VotersDocument.class).voters().stream()
                .map(VoterDocument::id)
                .collect(Collectors.toSet());
    }

    private static String id(Sidecar agent) {
        return Encodings.hex(agent.node().self().id());
    }

    @Test
    @Tag("slow")
    void aTokenIsSpentAndDeletedAtEveryIssuer() throws Exception {
        Sidecar first = startFirst();
        JoinTokenDocument token = invite(first, "2");
        Sidecar second = start("second", only(first, token));
        swarm.awaitMembers();
        Eventually.until(() -> at(second, "invite").err().contains("Run this at an issuer: first ("));
        shareBetween(first, second, token);

        JoinToken next =
                JoinToken.parse(String.valueOf(invite(second, "unlimited").token()));
        assertTrue(next.deliversKeys());
        assertEquals(2, next.seeds().size());

        Path saved = folder.resolve("first").resolve(DelegationFile.NAME);
        long before = DelegationFile.read(saved).delegation().untilMillis();
        assertTrue(at(second, "delegate", "--days=99", key).err().contains("has a delegation that ends later"));
        at(second, "delegate", key).assertSuccess();
        assertTrue(DelegationFile.read(saved).delegation().untilMillis() > before);
        assertNotNull(DelegationFile.read(saved).permit());
    }

    /** Enrols a machine that never starts, and returns its id. */
    private static String enrol(JoinTokenDocument token, Duration timeout) throws IOException {
        OwnerKey agent = TestIssuer.newKey();
        var _ = Joining.enrol(
                JoinToken.parse(String.valueOf(token.token())), agent, "machine", List.of(), timeout, _ -> {});
        return Encodings.hex(agent.id());
    }

    private static String enrol(JoinTokenDocument token) throws IOException {
        return enrol(token, Duration.ofMinutes(1));
    }

    @Test
    void anEnrolmentIsRefusedUnlessItSurvivesACrash() throws IOException {
        Sidecar first = startFirst();
        JoinTokenDocument token = invite(first, "1000");
        JoinTokenDocument other = invite(first, "unlimited");
        Path pages = Files.createFile(folder.resolve("first").resolve(EnrolmentLog.DIRECTORY));
        JoinException refusal = assertThrows(JoinException.class, () -> enrol(other, Duration.ofSeconds(3)));
        assertTrue(refusal.toString().contains("cannot write to its disk"), refusal.toString());
        Files.delete(pages);

        List<String> ids = List.of(enrol(token), enrol(token), enrol(token));
        assertTrue(at(first, "invite", "enrolled").assertSuccess().contains(ids.getLast()));
        swarm.kill(List.of(first));
        Sidecar restarted = swarm.restart("first");

        String listed = at(restarted, "invite", "enrolled").assertSuccess();
        assertTrue(ids.stream().allMatch(listed::contains), listed);
        assertEquals(3, used(restarted, token));
        Eventually.until(() -> Objects.requireNonNull(pages.toFile().list()).length == 0);
    }

    @Test
    @Tag("slow")
    void aFleetEnrolsWithFewWritesAndAnotherIssuerWaitsForTheLast() throws Exception {
        AtomicInteger writes = new AtomicInteger();
        Sidecar first = startFirst(new Observer() {
            @Override
            public void event(Event event) {
                writes.addAndGet(event instanceof Event.EntryWritten ? 1 : 0);
            }
        });
        JoinTokenDocument token = invite(first, "10000");
        Sidecar second = start("second", only(first, token));
        swarm.awaitMembers();
        delegateSecond(first);
        writes.set(0);
        String last = "";
        for (int i = 0; i < 300; i++) {
            last = enrol(token);
        }

        assertTrue(at(second, "invite", "list").err().contains("may be missing"));
        String plan = at(second, "expel", last, "--dry-run").assertSuccess();
        assertEquals(
                300, plan.lines().filter(line -> line.contains("would revoke")).count());
        Eventually.until(() -> used(second, token) == 301);
        assertTrue(writes.get() <= 60, writes + " writes");

        String beforeLeave = enrol(token);
        swarm.leave(first);
        Eventually.until(() -> Requests.to(second).get("/v1/enrolments").body().contains(beforeLeave));
    }

    @Test
    @Tag("slow")
    void aRetiredIssuersBackdatedPassportGetsNoKeys() throws Exception {
        Sidecar first = startFirst();
        Sidecar second = start("second", only(first, invite(first, "1")));
        swarm.awaitMembers();
        delegateSecond(first);
        swarm.leave(first);
        OwnerKey unlogged = TestIssuer.newKey();
        Credential backdated = Credential.issue(
                DiskStore.identity(folder.resolve("first")),
                DelegationFile.read(folder.resolve("first").resolve(DelegationFile.NAME))
                        .delegation(),
                unlogged.publicKey(),
                "unlogged",
                List.of(),
                System.currentTimeMillis() - Duration.ofDays(1).toMillis());
        assertInstanceOf(JoinResponse.Granted.class, askForKeys(second, unlogged, backdated));

        at(second, "delegate", "--retire=" + id(first), key).assertSuccess();

        assertEquals(
                Denial.RETIRED,
                assertInstanceOf(JoinResponse.Denied.class, askForKeys(second, unlogged, backdated))
                        .denial());
    }

    private static JoinResponse askForKeys(Sidecar issuer, OwnerKey agent, Credential passport) throws IOException {
        SealedBox box = new SealedBox();
        byte[] bytes = JoinRequest.of(box.publicKey(), System.currentTimeMillis(), agent, "agent", passport)
                .encode()
                .toArray();
        DatagramPacket packet = new DatagramPacket(
                bytes, bytes.length, Addresses.socket(issuer.node().self().address()));
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(60_000);
            socket.send(packet);
            socket.receive(packet);
        }
        Bytes response = Bytes.of(Arrays.copyOf(bytes, packet.getLength()));
        return Objects.requireNonNull(new JoinSeal(box.publicKey(), agent.publicKey()).open(response, box, _ -> true));
    }

    private void shareBetween(Sidecar first, Sidecar second, JoinTokenDocument token) throws JoinException {
        int before = used(first, token);
        at(first, "delegate", "--member=" + second.node().self().name(), key).assertSuccess();
        Eventually.until(() -> used(second, token) == before);
        start("third", only(second, token));
        Eventually.until(() -> used(first, token) == before + 1);
        awaitTrouble(start("late", only(first, token)), Trouble.ENROLMENT, "no uses left");
        at(second, "invite", "delete", token.id()).assertSuccess();
        Eventually.until(() -> used(first, token) == -1);
    }

    @Test
    @Tag("campaign")
    void issuersAndVotersAreAppointedAcrossTheGroupsOfATree() throws Exception {
        settings = TestSwarm.TREE;
        Sidecar first = startFirst();
        JoinTokenDocument token = invite(first, "6");
        for (int agent = 0; agent < 5; agent++) {
            start("agent-" + agent, only(first, token));
        }
        swarm.awaitTree();
        Sidecar remote = swarm.groups().stream()
                .filter(group -> !group.contains(first))
                .findAny()
                .orElseThrow()
                .getFirst();
        shareBetween(first, remote, token);
        at(first, "voters", "appoint", "self", id(remote), key).assertSuccess();
        Eventually.until(() -> voters(remote).equals(Set.of(id(first), id(remote))));
    }

    @Test
    @Tag("slow")
    void theOnlyIssuerRevivesNoTokenWhenItIsRestored() throws Exception {
        Sidecar first = startFirst();
        JoinTokenDocument spent = invite(first, "1");
        JoinTokenDocument deleted = invite(first, "unlimited");
        swarm.stop(first);
        copy(folder.resolve("first"), folder.resolve("backup"));
        first = swarm.restart("first");
        Sidecar ada = start("ada", only(first, invite(first, "1")));
        Eventually.until(() -> ada.node().view().roster().live() == 2);
        Sidecar bob = start("bob", only(first, spent));
        at(first, "invite", "delete", deleted.id()).assertSuccess();
        Eventually.until(() -> bob.node().view().roster().live() == 3);
        awaitShared(first, ada, spent);

        swarm.stop(first);
        Files.move(folder.resolve("first"), folder.resolve("lost"));
        copy(folder.resolve("backup"), folder.resolve("first"));
        Sidecar restored = start("first", "");
        Sidecar eve = start("eve", only(restored, spent));
        Sidecar mal = start("mal", only(restored, deleted));
        awaitTrouble(eve, Trouble.ENROLMENT, "no uses left");
        awaitTrouble(mal, Trouble.ENROLMENT, "was deleted");
        assertFalse(Files.exists(folder.resolve("eve").resolve("agent.passport")));
        assertFalse(Files.exists(folder.resolve("mal").resolve("agent.passport")));
    }

    @Test
    @Tag("thorough")
    void aDeletionAndARevocationPrevailWhenTheirOnlyHolderReturnsFromBeyondTheHorizon() throws Exception {
        settings = """
                gossip: {driftMax: 1s, tombstone: 8s, interval: 50ms, quietIntervalMax: 500ms}
                membership: {probeInterval: 100ms, probeTimeout: 50ms, awarenessMax: 1, suspicionFactorMax: 2, forget: 8s}
                """;
        Sidecar first = startFirst();
        JoinTokenDocument token = invite(first, "unlimited");
        start("second", only(first, token));
        String eve = id(start("eve", only(first, token)));
        swarm.awaitMembers();
        delegateSecond(first);
        Eventually.until(() -> used(swarm.agent("second"), token) == 0);
        swarm.stop(swarm.agent("second"));
        swarm.stop(swarm.agent("eve"));
        at(first, "invite", "delete", token.id()).assertSuccess();
        at(first, "revoke", "--member=" + eve, key).assertSuccess();
        swarm.stop(first);

        Sidecar second = swarm.restart("second");
        swarm.restart("eve");
        Eventually.until(() -> at(second, "put", "marker", "1").code() == 0);
        at(second, "delete", "marker").assertSuccess();
        long cut = first.node().view().lastVersion();
        Eventually.until(() -> second.node().view().state().watermark() > cut);
        assertEquals(0, used(second, token));

        Sidecar returned = swarm.restart("first");
        Eventually.until(() -> used(second, token) == -1
                && Requests.to(second).get("/v1/revocations").body().contains(eve));
        awaitTrouble(swarm.agent("eve"), Trouble.ADMISSION, "revoked");
        assertEquals(-1, used(returned, token));
    }

    @Test
    @Tag("slow")
    void onlyTheDeletionsOfAnIssuerCountAfterItsDelegation() throws Exception {
        Sidecar first = swarm.start(authority.settings("first"));
        at(first, "delegate", "--member=self", "--principal=ops", key).assertSuccess();
        JoinTokenDocument deleted = invite(first, "1");
        JoinTokenDocument kept = invite(first, "1");

        // A plain member publishes what a stopped issuer leaves behind.
        Node former = swarm.start().node();
        OwnerKey signer = SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key"));
        Delegation ended = new Authority(signer, InstantSource.fixed(Instant.EPOCH), new SecureRandom())
                .delegate(former.publicKey(), "ops", Duration.ofDays(365), Duration.ofDays(30));
        Publisher publisher = new Publisher(former);
        for (JoinTokenDocument token : List.of(kept, deleted)) {
            Bytes tokenKey =
                    JoinToken.parse(String.valueOf(token.token())).key().publicKey();
            TokenRecord spent = TokenRecord.of(new TokenTerms(tokenKey, signer.id(), TokenTerms.NEVER, 1, false))
                    .counted(former.self().id(), 1, 0);
            TokenReport report =
                    new TokenReport(former.self().id(), token.equals(kept) ? spent : spent.deleted(1), List.of());
            publisher
                    .writeOnce(IssuerEntries.TOKEN + token.id(), report.encode(), Lifetime.FOREVER)
                    .join();
        }
        swarm.awaitConvergence();
        Bytes listing = new IssuerDirectory.Listing(ended, former.self().address()).encode();
        publisher.writeOnce(IssuerEntries.LISTING, listing, Lifetime.FOREVER).join();

        Eventually.until(() -> used(first, deleted) == -1);
        assertEquals(0, used(first, kept));
    }

    /** A new token makes the issuer publish all changes. */
    private static void awaitShared(Sidecar issuer, Sidecar member, JoinTokenDocument spent) {
        assertEquals(1, used(issuer, spent));
        invite(issuer, "1");
        at(issuer, "put", "marker", "1").assertSuccess();
        Eventually.until(() -> at(member, "get", "marker").code() == 0
                && member.node()
                        .view()
                        .state()
                        .root()
                        .equals(issuer.node().view().state().root()));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    @Tag("slow")
    void runningMembersBecomeVotersAndAreReplacedOnlyOnRequest() throws Exception {
        Sidecar first = startFirst();
        JoinTokenDocument token = invite(first, "unlimited");
        Sidecar ada = start("ada", only(first, token));
        Sidecar bob = start("bob", only(first, token));
        swarm.awaitMembers();
        assertTrue(at(ada, "voters", "appoint", "self", "--replace", key).err().contains("knows no voters"));
        assertTrue(at(ada, "voters", "appoint", "self", "eve", key).err().contains("no member has the name eve"));
        at(ada, "voters", "appoint", "first", "self", key).assertSuccess();
        Eventually.until(() -> voters(bob).equals(Set.of(id(first), id(ada))));

        assertTrue(at(bob, "voters", "appoint", "self", key).err().contains("repeat with --replace"));
        at(bob, "voters", "appoint", "ada", "bob", "--replace", key).assertSuccess();
        Eventually.until(() -> voters(first).equals(Set.of(id(ada), id(bob))));
    }

    @Test
    void theRequestOfARunningAgentBecomesItsDelegation() throws IOException {
        Sidecar agent = start("ada", "");
        Path request = Files.writeString(
                folder.resolve("ada.request"), at(agent, "request").assertSuccess());
        authority.sign("delegate", request);
        String listed = at(agent, "delegate", folder.resolve("ada.delegation").toString())
                .assertSuccess();
        assertEquals(
                List.of("ada", id(agent)),
                List.of(listed.lines().toList().getLast().split(" +")).subList(0, 2));
    }
}
