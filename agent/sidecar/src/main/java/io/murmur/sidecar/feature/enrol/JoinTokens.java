package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The join tokens that an issuer redeems: its own, and those that other issuers report. Every change is on disk before
 * its method returns. Thread-safe.
 *
 * <p>Any old report can return, so a deletion is kept for as long as its token would be valid.
 *
 * <p>A partition that outlasts the horizon may revive entries, so no deletion depends on a tombstone. It is a value
 * that is saved in a file, wins every merge, and is published again if its entry is missing.
 */
public final class JoinTokens {
    /** The directory of the tokens within the data directory. */
    static final String DIRECTORY = "join-tokens";

    /** The limit for the tokens from one issuer that can still enrol an agent. */
    static final int TOKENS_MAX = 256;

    /** The limit for all tokens, including those that have ended. Only a deletion never makes room. */
    static final int RECORDS_MAX = 4_096;

    /** The limit for an issuer's valid tokens together. Each use takes about 80 bytes of memory. */
    static final int USES_MAX = 100_000;

    /** For this long, an applicant is told that its token has expired, and a clock that is ahead loses no token. */
    static final long EXPIRED_RETENTION_MILLIS = TimeUnit.DAYS.toMillis(30);

    /** The life of an issuer's entries, and of a deletion that {@link #isUntrusted}. Outlasts any delegation. */
    static final long RETENTION_MILLIS = TimeUnit.DAYS.toMillis(Delegation.DAYS_MAX + 35);

    /** The end of a token that was valid for longer is announced. */
    static final long LONG_LIFE_MILLIS = TimeUnit.DAYS.toMillis(14);

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.JoinTokens");

    private final Path directory;
    private final long self;
    private final Supplier<Bytes> authority;
    private final Map<Long, StoredToken> tokens = new HashMap<>();

    /** The tokens whose files may come from a backup, until {@link #confirm}. */
    private final Set<Long> unconfirmed = new HashSet<>();

    /** By token, the agents that issuers report as recent. */
    private Map<Long, Set<Long>> reported = Map.of();

    /** The tokens that some report has at an earlier stage. */
    private Set<Long> disputed = Set.of();

    /** Whether the authority has revoked the agent with an id. */
    private LongPredicate revoked = _ -> false;

    private enum Stage {
        VALID(RECORDS_MAX),
        SPENT(TOKENS_MAX),
        DELETED(1_024);

        /** How many such tokens are reported, besides the disputed ones. All agents store the reports. */
        final int reportedMax;

        Stage(int reportedMax) {
            this.reportedMax = reportedMax;
        }
    }

    /**
     * What the issuer knows of a token.
     *
     * @param key verifies the requests that were signed with the token
     * @param untilMillis its end, exclusive, in milliseconds since 1970, or {@link TokenTerms#NEVER}
     * @param uses how many agents it may enrol, or {@link TokenTerms#UNLIMITED}
     * @param used how many it has enrolled at all issuers; 0 if its uses are unlimited
     * @param deliversKeys whether its holder may receive the swarm's keys
     * @param deleted whether it was deleted, or its authority was replaced
     */
    record Status(
            long id,
            Bytes key,
            long untilMillis,
            int uses,
            int used,
            boolean deliversKeys,
            boolean ephemeral,
            boolean deleted,
            @Nullable TeamGrant team) {}

    /**
     * Loads the tokens in a directory, which need not exist. A token whose files are unreadable enrols nobody.
     *
     * @param self the issuer's id
     * @param authority supplies the public key of the current authority
     */
    JoinTokens(Path directory, long self, Supplier<Bytes> authority) {
        this.directory = directory;
        this.self = self;
        this.authority = authority;
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(StoredToken.SNAPSHOT) || name.endsWith(StoredToken.LOG))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .distinct()
                    .toList();
            names.forEach(this::load);
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Logger.Level.WARNING, "cannot read the join tokens in " + directory + ": " + e);
        }
    }

    /** Gives a token to the issuer that will start in a data directory. Leaves a token that it knows as it is. */
    public static void install(Path dataDirectory, TokenTerms terms) throws IOException {
        Path directory = dataDirectory.resolve(DIRECTORY);
        if (Files.notExists(directory.resolve(Encodings.hex(terms.id()) + StoredToken.SNAPSHOT))) {
            var _ = StoredToken.create(directory, TokenRecord.of(terms));
        }
    }

    private void load(String name) {
        try {
            StoredToken token = StoredToken.load(directory, name, self, authorityId());
            tokens.put(token.record().terms().id(), token);
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "ignored the join token " + directory.resolve(name) + ": " + e);
        }
    }

    long authorityId() {
        return OwnerKey.idOf(authority.get());
    }

    /** Neither redeems nor reports the present tokens until {@link #confirm}. */
    synchronized void distrust() {
        unconfirmed.addAll(tokens.keySet());
    }

    synchronized void confirm() {
        unconfirmed.clear();
    }

    /** Adds a token. Returns null if that would exceed a limit. */
    synchronized @Nullable Status add(TokenTerms terms, long nowMillis) throws IOException {
        long allUses = Stream.concat(validFrom(self, nowMillis), Stream.of(terms))
                .filter(TokenTerms::isLimited)
                .mapToLong(TokenTerms::uses)
                .sum();
        return allUses <= USES_MAX && insert(TokenRecord.of(terms), nowMillis) ? find(terms.id()) : null;
    }

    private Stream<TokenTerms> validFrom(long source, long nowMillis) {
        return tokens.values().stream()
                .map(StoredToken::record)
                .filter(token -> source(token) == source && stage(token) == Stage.VALID)
                .map(TokenRecord::terms)
                .filter(terms -> nowMillis < terms.untilMillis());
    }

    private long source(TokenRecord token) {
        return token.sources().isEmpty() ? self : token.sources().getLast();
    }

    /** An expired, untrusted or spent token makes room, the first to expire first. A deleted one could return. */
    private boolean insert(TokenRecord token, long nowMillis) throws IOException {
        if (stage(token) == Stage.VALID && validFrom(source(token), nowMillis).count() >= TOKENS_MAX) {
            return false;
        }
        if (tokens.size() >= RECORDS_MAX) {
            long current = authorityId();
            if (isUntrusted(token, current)) {
                return false; // or two such tokens would displace each other at every merge
            }
            StoredToken first = tokens.values().stream()
                    .filter(each -> nowMillis >= each.record().terms().untilMillis()
                            || isUntrusted(each.record(), current)
                            || (stage(token) != Stage.SPENT && isForgettable(each.record())))
                    .min(Comparator.comparingLong(each -> each.record().terms().untilMillis()))
                    .orElse(null);
            if (first == null) {
                return false;
            }
            erase(first);
        }
        tokens.put(token.terms().id(), StoredToken.create(directory, token));
        return true;
    }

    /** A report that takes a spent token for valid would bring it back. */
    private boolean isForgettable(TokenRecord token) {
        return stage(token) == Stage.SPENT && !disputed.contains(token.terms().id());
    }

    private void erase(StoredToken token) throws IOException {
        token.erase();
        tokens.remove(token.record().terms().id());
    }

    /** Returns a token, even a deleted or expired one, or null. */
    synchronized @Nullable Status find(long id) {
        StoredToken token = tokens.get(id);
        return token == null ? null : status(token.record());
    }

    /** Returns whether a token is known, of the current authority, and does not count its uses. */
    synchronized boolean isUnlimited(long id) {
        StoredToken token = tokens.get(id);
        return token != null
                && !token.record().terms().isLimited()
                && token.record().terms().authority() == authorityId();
    }

    private Status status(TokenRecord token) {
        TokenTerms terms = token.terms();
        return new Status(
                terms.id(),
                terms.key(),
                terms.untilMillis(),
                terms.uses(),
                token.used(),
                terms.deliversKeys(),
                terms.ephemeral(),
                token.isDeleted() || terms.authority() != authorityId(),
                terms.team());
    }

    /** Returns the tokens that are not deleted, the first to expire first. */
    synchronized List<Status> list() {
        return tokens.values().stream()
                .map(token -> status(token.record()))
                .filter(token -> !token.deleted)
                .sorted(Comparator.comparingLong(Status::untilMillis))
                .toList();
    }

    /** Deletes a token and returns it, or null if there is none. */
    synchronized @Nullable Status delete(long id, long nowMillis) throws IOException {
        StoredToken token = tokens.get(id);
        if (token == null || token.record().isDeleted()) {
            return null;
        }
        // Without sources, the deletion outlasts the revocation of any other issuer.
        token.update(
                TokenRecord.of(token.record().terms()).merge(token.record()).deleted(nowMillis));
        unconfirmed.remove(id);
        return find(id);
    }

    /** Records that an agent uses a token, or returns why it may not. An agent counts once, however often it retries. */
    synchronized @Nullable Denial use(long id, long agent, long nowMillis) throws IOException {
        StoredToken token = tokens.get(id);
        if (token == null || token.record().terms().team() != null) {
            return Denial.UNKNOWN_TOKEN;
        }
        TokenRecord record = token.record();
        if (status(record).deleted) {
            return Denial.DELETED_TOKEN;
        }
        if (nowMillis >= record.terms().untilMillis()) {
            return Denial.EXPIRED_TOKEN;
        }
        boolean counted =
                token.hasEnrolled(agent) || reported.getOrDefault(id, Set.of()).contains(agent);
        if (!counted && record.isSpent()) {
            return Denial.EXHAUSTED_TOKEN;
        }
        if (unconfirmed.contains(id)) {
            return Denial.STARTING;
        }
        // An unlimited token writes nothing here, so jobs can enrol while the disk is full.
        if (!counted && record.terms().isLimited()) {
            token.take(self, agent, hasRoomForAgent(nowMillis));
        }
        return null;
    }

    private boolean hasRoomForAgent(long nowMillis) throws IOException {
        if (logged() >= USES_MAX) {
            for (StoredToken token : tokens.values()) {
                if (nowMillis >= token.record().terms().untilMillis()) {
                    token.dropLog();
                }
            }
        }
        return logged() < USES_MAX;
    }

    private int logged() {
        return tokens.values().stream().mapToInt(StoredToken::logged).sum();
    }

    /**
     * Merges what valid issuers report, and drops the tokens that are no longer needed.
     *
     * @param reports includes this issuer's own, which are newer than its files after a restore
     * @param revoked whether the authority has revoked the agent with an id
     */
    synchronized void merge(List<TokenReport> reports, LongPredicate revoked, long nowMillis) throws IOException {
        this.revoked = revoked;
        long current = authorityId();
        List<TokenReport> accepted = reports.stream()
                .filter(report -> report.token().terms().authority() == current)
                // the shortest path makes a token depend on the fewest issuers
                .sorted(Comparator.comparingInt(
                        report -> report.token().sources().size()))
                .toList();
        Map<Long, Set<Long>> recent = new HashMap<>();
        for (TokenReport report : accepted) {
            merge(report, current, nowMillis);
            recent.computeIfAbsent(report.token().terms().id(), _ -> new HashSet<>())
                    .addAll(report.recent());
        }
        reported = recent;
        disputed = accepted.stream()
                .map(TokenReport::token)
                .filter(this::isBehind)
                .map(token -> token.terms().id())
                .collect(Collectors.toSet());
        for (StoredToken token : new ArrayList<>(tokens.values())) {
            TokenRecord record = token.record();
            if (!isKept(record, current, nowMillis)) {
                erase(token);
            } else if (record.terms().authority() != current) {
                token.update(record.deleted(nowMillis));
            } else if (record.terms().untilMillis() - nowMillis > LONG_LIFE_MILLIS) {
                token.update(record.asLongLived());
            }
        }
    }

    private boolean isBehind(TokenRecord heard) {
        StoredToken known = tokens.get(heard.terms().id());
        return known != null && stage(heard).compareTo(stage(known.record())) < 0;
    }

    private static Stage stage(TokenRecord token) {
        return token.isDeleted() ? Stage.DELETED : token.isSpent() ? Stage.SPENT : Stage.VALID;
    }

    private void merge(TokenReport report, long current, long nowMillis) throws IOException {
        TokenRecord heard =
                report.issuer() == self ? report.token() : report.token().via(report.issuer());
        // A deletion that is dated ahead would be kept for too long.
        heard = heard.isDeleted() ? heard.deleted(nowMillis) : heard;
        StoredToken known = tokens.get(heard.terms().id());
        if (known == null) {
            if (nowMillis < heard.terms().untilMillis()
                    && heard.sources().size() <= TokenRecord.SOURCES_MAX
                    && isKept(heard, current, nowMillis)) {
                var _ = insert(heard, nowMillis);
            }
        } else if (known.record().terms().key().equals(heard.terms().key())) {
            TokenRecord merged = known.record().merge(heard);
            // An earlier end would make the issuer forget the deletion sooner.
            known.update(merged.isDeleted() ? known.record().deleted(merged.deletedMillis()) : merged);
            // Of two issuers that have counted one agent, the one with the higher id returns the use.
            if (report.issuer() < self) {
                for (long agent : report.recent()) {
                    known.giveBack(self, agent);
                }
            }
        }
    }

    private boolean isKept(TokenRecord token, long current, long nowMillis) {
        if (nowMillis - token.terms().untilMillis() >= EXPIRED_RETENTION_MILLIS) {
            return false;
        }
        return token.isDeleted()
                ? !isUntrusted(token, current) || nowMillis - token.deletedMillis() < RETENTION_MILLIS
                : !hasRevokedSource(token);
    }

    /** Returns whether a token is a former authority's, or came through a revoked issuer. */
    private boolean isUntrusted(TokenRecord token, long current) {
        return token.terms().authority() != current || hasRevokedSource(token);
    }

    /** A stolen issuer may have made up a token, so its revocation ends all that came through it. */
    private boolean hasRevokedSource(TokenRecord token) {
        return token.sources().stream().anyMatch(revoked::test);
    }

    /** Returns the long-lived tokens that are neither deleted nor spent. */
    synchronized List<TokenTerms> longLived() {
        return tokens.values().stream()
                .map(StoredToken::record)
                .filter(token -> token.longLived() && !token.isDeleted() && !token.isSpent())
                .map(TokenRecord::terms)
                .toList();
    }

    /** Returns what to publish: the confirmed tokens that have not expired, in each stage the last to expire. */
    synchronized List<TokenReport> reports(long nowMillis) {
        Map<Stage, Integer> counts = new EnumMap<>(Stage.class);
        List<TokenReport> reports = new ArrayList<>();
        List<Map.Entry<Long, StoredToken>> all = new ArrayList<>(tokens.entrySet());
        all.sort(Comparator.<Map.Entry<Long, StoredToken>>comparingLong(
                        each -> -each.getValue().record().terms().untilMillis())
                .thenComparing(Map.Entry::getKey));
        for (Map.Entry<Long, StoredToken> each : all) {
            TokenRecord token = each.getValue().record();
            if (!unconfirmed.contains(each.getKey())
                    && nowMillis < token.terms().untilMillis()
                    && (counts.merge(stage(token), 1, Integer::sum) <= stage(token).reportedMax
                            || disputed.contains(each.getKey()))) {
                reports.add(new TokenReport(self, token, each.getValue().recent()));
            }
        }
        return reports;
    }
}
