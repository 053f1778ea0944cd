package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The join tokens of several issuers, which hear each other's reports. */
class JoinTokensTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final Set<Long> revoked = new HashSet<>();
    private final Path folder;
    private Bytes authority = newKey().publicKey();
    private long now = 1_900_000_000_000L;

    JoinTokensTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Path directory(long issuer) {
        return folder.resolve("issuer-" + issuer).resolve(JoinTokens.DIRECTORY);
    }

    /** Starts or restarts an issuer. */
    private JoinTokens issuer(long id) {
        return new JoinTokens(directory(id), id, () -> authority);
    }

    private long invite(JoinTokens issuer, long untilMillis, int uses) throws IOException {
        return Objects.requireNonNull(issuer.add(
                        new TokenTerms(newKey().publicKey(), issuer.authorityId(), untilMillis, uses, false), now))
                .id();
    }

    private void hear(JoinTokens listener, JoinTokens... speakers) throws IOException {
        listener.merge(
                Arrays.stream(speakers)
                        .flatMap(speaker -> speaker.reports(now).stream())
                        .map(report -> Objects.requireNonNull(TokenReport.read(report.issuer(), report.encode())))
                        .toList(),
                revoked::contains,
                now);
    }

    private static JoinTokens.Status status(JoinTokens issuer, long token) {
        return Objects.requireNonNull(issuer.find(token));
    }

    @Test
    void usesAddUpAcrossIssuersAndARetryElsewhereTakesNone() throws IOException {
        JoinTokens one = issuer(1);
        JoinTokens two = issuer(2);
        long token = invite(one, now + DAY, 2);
        assertNull(one.use(token, 101, now));
        hear(two, one);
        assertNull(two.use(token, 101, now));
        assertNull(two.use(token, 102, now));
        hear(one, two);
        assertEquals(Denial.EXHAUSTED_TOKEN, one.use(token, 103, now));
        assertNull(one.use(token, 102, now));

        JoinTokens three = issuer(3);
        hear(three, issuer(2));
        assertEquals(Denial.EXHAUSTED_TOKEN, three.use(token, 103, now), "the uses of an issuer that is gone count");
    }

    @Test
    void anAgentThatTwoIssuersCountedAtOnceGetsOneUseBack() throws IOException {
        JoinTokens one = issuer(1);
        JoinTokens two = issuer(2);
        long token = invite(one, now + DAY, 2);
        hear(two, one);
        assertNull(one.use(token, 101, now));
        assertNull(two.use(token, 101, now));
        for (int round = 0; round < 3; round++) {
            List<TokenReport> crossing = one.reports(now);
            hear(one, two);
            two.merge(crossing, revoked::contains, now);
            two = issuer(2);
        }
        assertEquals(
                List.of(1, 1),
                List.of(status(one, token).used(), status(two, token).used()));
    }

    @Test
    void aRestoredIssuerWaitsForItsOwnLaterReports() throws IOException {
        JoinTokens before = issuer(1);
        long spent = invite(before, now + DAY, 1);
        long deleted = invite(before, TokenTerms.NEVER, TokenTerms.UNLIMITED);
        Path backup = Files.createDirectory(folder.resolve("backup"));
        try (Stream<Path> files = Files.list(directory(1))) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(file.getFileName()));
            }
        }
        assertNull(before.use(spent, 101, now));
        before.delete(deleted, now);

        JoinTokens restored = new JoinTokens(backup, 1, () -> authority);
        restored.distrust();
        assertEquals(Denial.STARTING, restored.use(spent, 102, now));
        assertEquals(List.of(), restored.reports(now));
        hear(restored, before);
        restored.confirm();
        assertEquals(Denial.EXHAUSTED_TOKEN, restored.use(spent, 102, now));
        assertEquals(Denial.DELETED_TOKEN, restored.use(deleted, 102, now));
    }

    @Test
    void aTokenEndsWithItsAuthorityEvenForAnAgentThatItEnrolled() throws IOException {
        JoinTokens one = issuer(1);
        long token = invite(one, now + DAY, 1);
        assertNull(one.use(token, 101, now));
        authority = newKey().publicKey();
        assertEquals(Denial.DELETED_TOKEN, issuer(1).use(token, 101, now));
        JoinTokens two = issuer(2);
        hear(two, one);
        assertNull(two.find(token));
    }

    @Test
    void aTokenOfRelease03IsBoundToTheAuthorityAtItsFirstLoad() throws IOException {
        OwnerKey secret = newKey();
        Files.write(
                Files.createDirectories(directory(1)).resolve(Encodings.hex(secret.id()) + ".token"),
                new RecordWriter()
                        .u8(1)
                        .bytes(secret.publicKey())
                        .u64(now + DAY)
                        .u32(1)
                        .u64(101)
                        .toArray());
        assertNull(issuer(1).use(secret.id(), 101, now));
        assertEquals(Denial.EXHAUSTED_TOKEN, issuer(1).use(secret.id(), 102, now));
        assertFalse(status(issuer(1), secret.id()).deliversKeys());
        authority = newKey().publicKey();
        assertEquals(Denial.DELETED_TOKEN, issuer(1).use(secret.id(), 101, now));
    }

    @Test
    void revokingAnIssuerEndsTheTokensThatCameThroughIt() throws IOException {
        JoinTokens stolen = issuer(1);
        JoinTokens two = issuer(2);
        JoinTokens three = issuer(3);
        long madeUp = invite(stolen, TokenTerms.NEVER, TokenTerms.UNLIMITED);
        long honest = invite(two, now + DAY, 1);
        hear(two, stolen);
        hear(stolen, two);
        hear(three, two);
        assertNull(three.use(madeUp, 101, now));
        revoked.add(1L);
        hear(three, two);
        assertEquals(Denial.UNKNOWN_TOKEN, issuer(3).use(madeUp, 102, now));
        assertNull(three.use(honest, 102, now));
    }

    @Test
    void anInstalledTokenWorksWithoutLimitsAndStaysDeleted() throws IOException {
        TokenTerms terms = new TokenTerms(
                newKey().publicKey(), OwnerKey.idOf(authority), TokenTerms.NEVER, TokenTerms.UNLIMITED, true);
        JoinTokens.install(folder.resolve("issuer-1"), terms);
        JoinTokens one = issuer(1);
        List<TokenReport> before = one.reports(now);
        assertNull(one.use(terms.id(), 101, now + 10_000 * DAY));
        assertEquals(before, issuer(1).reports(now), "a use stores nothing");
        assertTrue(status(one, terms.id()).deliversKeys());

        one.delete(terms.id(), now);
        JoinTokens.install(folder.resolve("issuer-1"), terms);
        assertEquals(Denial.DELETED_TOKEN, issuer(1).use(terms.id(), 102, now));
    }

    @Test
    void endedTokensAreKeptForABoundedTimeAndDoNotCirculate() throws IOException {
        JoinTokens one = issuer(1);
        JoinTokens two = issuer(2);
        long expired = invite(one, now + DAY, 1);
        long deleted = invite(one, now + 370 * DAY, 1);
        one.delete(deleted, now);
        now += 30 * DAY;
        hear(one, two);
        assertEquals(Denial.EXPIRED_TOKEN, one.use(expired, 101, now));
        now += 339 * DAY;
        hear(two, one);
        assertEquals(Denial.DELETED_TOKEN, two.use(deleted, 101, now));
        now += 31 * DAY;
        hear(one, two);
        hear(two, one);
        for (long issuer : List.of(1L, 2L)) {
            try (Stream<Path> files = Files.list(directory(issuer))) {
                assertEquals(List.of(), files.toList());
            }
        }
    }

    @Test
    void noOldReportRevivesADeletedOrSpentTokenAtAnyAge() throws IOException {
        JoinTokens one = issuer(1);
        JoinTokens cutOff = issuer(2);
        long deleted = invite(one, TokenTerms.NEVER, TokenTerms.UNLIMITED);
        long spent = invite(one, TokenTerms.NEVER, 1);
        List<TokenReport> replayed = one.reports(now);
        hear(cutOff, one);
        one.delete(deleted, now);
        assertNull(one.use(spent, 101, now));

        now += 10_000 * DAY;
        hear(one);
        JoinTokens successor = issuer(3);
        hear(successor, one);
        for (JoinTokens each : List.of(issuer(1), successor, cutOff)) {
            hear(each, cutOff, successor);
            each.merge(replayed, revoked::contains, now);
            assertEquals(Denial.DELETED_TOKEN, each.use(deleted, 102, now));
            assertEquals(Denial.EXHAUSTED_TOKEN, each.use(spent, 102, now));
        }
    }

    @Test
    void noIssuerShortensADeletion() throws IOException {
        JoinTokens one = issuer(1);
        long token = invite(one, TokenTerms.NEVER, 1);
        List<TokenReport> replayed = one.reports(now);
        TokenTerms ended = new TokenTerms(status(one, token).key(), OwnerKey.idOf(authority), 1, 1, false);
        one.merge(List.of(new TokenReport(2, TokenRecord.of(ended).deleted(1), List.of())), revoked::contains, now);
        one.merge(replayed, revoked::contains, now);
        assertEquals(Denial.DELETED_TOKEN, one.use(token, 101, now));
    }

    @Test
    void aDeletionOutlastsTheRevocationOfTheIssuerThatPassedItsTokenOn() throws IOException {
        JoinTokens cutOff = issuer(1);
        JoinTokens stolen = issuer(2);
        JoinTokens three = issuer(3);
        long deletedHere = invite(cutOff, TokenTerms.NEVER, 1);
        long deletedThere = invite(cutOff, TokenTerms.NEVER, 1);
        hear(stolen, cutOff);
        stolen.delete(deletedThere, now);
        hear(three, stolen);
        three.delete(deletedHere, now);
        revoked.add(2L);

        now += 399 * DAY;
        hear(three);
        hear(three, cutOff);
        assertEquals(Denial.DELETED_TOKEN, three.use(deletedThere, 101, now));
        now += 10_000 * DAY;
        hear(three);
        hear(three, cutOff);
        assertEquals(Denial.DELETED_TOKEN, three.use(deletedHere, 101, now));
    }

    @Test
    @Tag("thorough")
    void deletionsMakeRoomOnlyOnceTheirSourceIsRevokedOrTheirAuthorityReplaced() throws IOException {
        JoinTokens one = issuer(1);
        long own = invite(one, now + 1_000 * DAY, 1);
        one.delete(own, now);
        List<TokenReport> flood = Stream.generate(() -> newKey().publicKey())
                .limit(JoinTokens.RECORDS_MAX)
                .map(key -> new TokenTerms(key, OwnerKey.idOf(authority), TokenTerms.NEVER, 1, false))
                .map(terms -> new TokenReport(2, TokenRecord.of(terms).deleted(now), List.of()))
                .toList();
        one.merge(flood, revoked::contains, now);
        assertNull(one.add(
                new TokenTerms(newKey().publicKey(), one.authorityId(), TokenTerms.NEVER, 1, false), now + 500 * DAY));

        revoked.add(2L);
        invite(one, TokenTerms.NEVER, 1);
        hear(one);
        Set<String> kept = files(1);
        one.merge(flood, revoked::contains, now);
        assertEquals(kept, files(1), "the displaced deletion displaces no other");
        assertEquals(Denial.DELETED_TOKEN, one.use(own, 101, now));

        revoked.clear();
        authority = newKey().publicKey();
        invite(one, TokenTerms.NEVER, 1);
        assertEquals(
                JoinTokens.RECORDS_MAX,
                files(1).stream()
                        .filter(name -> name.endsWith(StoredToken.SNAPSHOT))
                        .count());
        now += 400 * DAY;
        hear(one);
        assertEquals(2, one.reports(now).size());
    }

    private Set<String> files(long issuer) {
        return Set.of(Objects.requireNonNull(directory(issuer).toFile().list()));
    }

    @Test
    void spentTokensLeaveRoomAndAreReportedToAnIssuerThatMissedIt() throws IOException {
        JoinTokens one = issuer(1);
        JoinTokens cutOff = issuer(2);
        long first = invite(one, now + DAY, 1);
        hear(cutOff, one);
        assertNull(one.use(first, 101, now));
        for (int agent = 1; agent <= JoinTokens.TOKENS_MAX + 1; agent++) {
            assertNull(one.use(invite(one, now + DAY + agent, 1), agent, now));
        }
        assertEquals(JoinTokens.TOKENS_MAX, one.reports(now).size());

        hear(one, cutOff);
        hear(cutOff, one);
        assertEquals(Denial.EXHAUSTED_TOKEN, cutOff.use(first, 102, now));
    }

    @Test
    @Tag("thorough")
    void spentTokensMakeRoomInAFullTable() throws IOException {
        JoinTokens one = issuer(1);
        List<TokenReport> spent = Stream.generate(() -> newKey().publicKey())
                .limit(JoinTokens.RECORDS_MAX)
                .map(key -> new TokenTerms(key, OwnerKey.idOf(authority), now + DAY, 1, false))
                .map(terms -> new TokenReport(2, TokenRecord.of(terms).counted(2, 1, 0), List.of()))
                .toList();
        one.merge(spent, revoked::contains, now);
        assertNull(one.use(invite(one, now + DAY, 1), 101, now));
        assertEquals(JoinTokens.RECORDS_MAX, one.list().size());
    }

    @Test
    void anEphemeralTokenHasFormat2AndNoIssuerMakesItLasting() {
        TokenTerms lasting = new TokenTerms(newKey().publicKey(), 7, 100, 5, true);
        TokenRecord ephemeral = TokenRecord.of(new TokenTerms(lasting.key(), 7, 100, 5, true, true, null));
        byte[] written = TokenRecord.of(lasting).write().toArray();
        written[0] = 2;
        assertEquals(Bytes.of(written), ephemeral.write().toBytes());
        assertEquals(ephemeral, TokenRecord.read(new RecordReader(Bytes.of(written))));
        assertEquals(ephemeral, TokenRecord.of(lasting).merge(ephemeral));
    }

    @Test
    void oneIssuerCannotTakeTheRoomOfAnother() throws IOException {
        JoinTokens one = issuer(1);
        List<TokenReport> flood = Stream.iterate(0, number -> number + 1)
                .limit(JoinTokens.TOKENS_MAX + 10)
                .map(number -> new RecordWriter()
                        .u32(number)
                        .bytes(Bytes.of(new byte[28]))
                        .toBytes())
                .map(key -> new TokenTerms(key, OwnerKey.idOf(authority), now + DAY, TokenTerms.UNLIMITED, false))
                .map(terms -> new TokenReport(2, TokenRecord.of(terms), List.of()))
                .toList();
        one.merge(flood, revoked::contains, now);
        assertEquals(JoinTokens.TOKENS_MAX, one.list().size());
        assertNull(one.use(invite(one, now + DAY, 1), 101, now));
    }

    private String renewal(JoinTokens issuer, @Nullable Credential passport) throws IOException {
        Troubles troubles = new Troubles();
        hear(issuer);
        RenewalTrouble.check(troubles, passport, issuer.longLived(), now);
        return troubles.reason(Trouble.RENEWAL);
    }

    @Test
    void onlyTheEndOfALongLivedTokenWithUsesLeftIsATrouble() throws IOException {
        JoinTokens one = issuer(1);
        invite(one, now + DAY, 5);
        long spent = invite(one, now + 30 * DAY, 1);
        long kept = invite(one, now + 30 * DAY, 5);
        assertNull(one.use(spent, 101, now));
        assertEquals("", renewal(one, null));
        now += 23 * DAY;
        assertTrue(renewal(issuer(1), null).endsWith("`murmur invite delete " + Encodings.hex(kept) + "`"));
        one.delete(kept, now);
        assertEquals("", renewal(one, null));
    }

    @Test
    void aLongLivedPassportOfTheAuthorityIsATroubleAMonthAhead() throws IOException {
        TestIssuer.World world = new TestIssuer.World();
        PassportRequest request = PassportRequest.of(newKey(), "ada");
        Credential month = Credential.of(world.authority.issue(request, "ops", 0, Duration.ofDays(30)));
        Credential year = Credential.of(world.authority.issue(request, "ops", 0, Duration.ofDays(365)));
        now = world.clock.millis() + DAY;
        assertEquals("", renewal(issuer(1), month));
        now += 333 * DAY;
        assertEquals("", renewal(issuer(1), year));
        now += DAY;
        assertTrue(renewal(issuer(1), year).contains("murmur ca issue"));
    }

    @Test
    void aReportOfFormat1IsRead() {
        Bytes written = Bytes.of(HexFormat.of()
                .parseHex("01" + "ab".repeat(32) + "0000000000000007" + "0000000000000064" + "00000005" + "01"
                        + "7fffffffffffffff" + "01" + "01" + "0000000000000002" + "00000003" + "00000001" + "01"
                        + "0000000000000009" + "01" + "0000000000000065"));
        TokenTerms terms = new TokenTerms(written.part(1, 32), 7, 100, 5, true);
        TokenRecord token =
                new TokenRecord(terms, TokenTerms.NEVER, true, Map.of(2L, new TokenRecord.Tally(3, 1)), List.of(9L));
        assertEquals(new TokenReport(2, token, List.of(101L)), TokenReport.read(2, written));
    }

    @Test
    void aTeamsTokenOfFormat3IsReadFromItsFileAndFromAReport() throws IOException {
        String record = "03" + "ab".repeat(32) + "0000000000000007" + "0000000000000064" + "7fffffff" + "00"
                + "0003" + "6c6162" + "0000000000400000" + "0000000000000032" + "01" + "0003" + "6c6c6d" + "01"
                + "0002" + "6462" + "7fffffffffffffff" + "00" + "00" + "01" + "0000000000000009";
        Bytes report = Bytes.of(HexFormat.of().parseHex(record + "00"));
        TeamGrant grant = new TeamGrant("lab", 4 << 20, 50, List.of("llm"), List.of("db"));
        TokenTerms terms = new TokenTerms(report.part(1, 32), 7, 100, TokenTerms.UNLIMITED, false, false, grant);
        TokenRecord token = TokenRecord.of(terms).via(9);
        assertEquals(new TokenReport(2, token, List.of()), TokenReport.read(2, report));
        assertEquals(report, new TokenReport(2, token, List.of()).encode());

        Files.write(
                Files.createDirectories(directory(1)).resolve(Encodings.hex(terms.id()) + ".record"),
                HexFormat.of().parseHex(record + "ffffffff"));
        assertEquals(grant, status(issuer(1), terms.id()).team());
    }
}
