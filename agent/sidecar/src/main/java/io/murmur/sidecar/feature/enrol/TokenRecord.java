package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What issuers know of a join token: a state-based CRDT, whose uses are a PN-counter. Immutable.
 *
 * @param deletedMillis when it was first deleted, or {@link TokenTerms#NEVER}
 * @param longLived whether an issuer has seen it with much time left, so that its end deserves a warning
 * @param tallies by the id of the issuer that redeemed them
 * @param sources the issuers through which the holder learnt of the token, its creator first. Empty at the creator
 */
record TokenRecord(
        TokenTerms terms, long deletedMillis, boolean longLived, Map<Long, Tally> tallies, List<Long> sources) {
    /** A token with this many tallies is spent, so dropping further ones frees no use. */
    static final int TALLIES_MAX = 16;

    static final int SOURCES_MAX = 8;
    private static final int FORMAT = 1;

    /** The record of an ephemeral token, with the same fields. */
    private static final int EPHEMERAL_FORMAT = 2;

    /** The record of a team's token. Its grant follows the other terms. */
    static final int TEAM_FORMAT = 3;

    /**
     * The uses at one issuer. Both numbers only grow.
     *
     * @param returned the uses of agents that another issuer has counted too
     */
    record Tally(int taken, int returned) {
        static final Tally NONE = new Tally(0, 0);

        Tally max(Tally other) {
            return new Tally(Math.max(taken, other.taken), Math.max(returned, other.returned));
        }
    }

    static TokenRecord of(TokenTerms terms) {
        return new TokenRecord(terms, TokenTerms.NEVER, false, Map.of(), List.of());
    }

    boolean isDeleted() {
        return deletedMillis != TokenTerms.NEVER;
    }

    /** Returns how many agents the token has enrolled at all issuers. */
    int used() {
        long sum = tallies.values().stream()
                .mapToLong(tally -> tally.taken - tally.returned)
                .sum();
        return Math.clamp(sum, 0, Integer.MAX_VALUE);
    }

    boolean isSpent() {
        return terms.isLimited() && (used() >= terms.uses() || tallies.size() >= TALLIES_MAX);
    }

    /** Merges another record of the same token. Commutative, associative and idempotent, but keeps these sources. */
    TokenRecord merge(TokenRecord other) {
        NavigableMap<Long, Tally> all = new TreeMap<>(tallies);
        other.tallies.forEach((issuer, tally) -> all.merge(issuer, tally, Tally::max));
        while (all.size() > TALLIES_MAX) {
            all.pollLastEntry();
        }
        return new TokenRecord(
                terms.intersect(other.terms),
                Math.min(deletedMillis, other.deletedMillis),
                longLived || other.longLived,
                Map.copyOf(all),
                sources);
    }

    TokenRecord deleted(long nowMillis) {
        return new TokenRecord(terms, Math.min(deletedMillis, nowMillis), longLived, tallies, sources);
    }

    TokenRecord asLongLived() {
        return new TokenRecord(terms, deletedMillis, true, tallies, sources);
    }

    /** Adds to an issuer's tally. */
    TokenRecord counted(long issuer, int taken, int returned) {
        Tally before = tallies.getOrDefault(issuer, Tally.NONE);
        int allTaken = Math.clamp((long) before.taken + taken, 0, Integer.MAX_VALUE);
        Tally after = new Tally(allTaken, Math.clamp((long) before.returned + returned, 0, allTaken));
        return after.equals(before)
                ? this
                : merge(new TokenRecord(terms, deletedMillis, longLived, Map.of(issuer, after), sources));
    }

    /** Returns the record as learnt from an issuer. */
    TokenRecord via(long issuer) {
        return new TokenRecord(
                terms,
                deletedMillis,
                longLived,
                tallies,
                Stream.concat(sources.stream(), Stream.of(issuer)).toList());
    }

    RecordWriter write() {
        TeamGrant team = terms.team();
        RecordWriter to = new RecordWriter()
                .u8(team != null ? TEAM_FORMAT : terms.ephemeral() ? EPHEMERAL_FORMAT : FORMAT)
                .bytes(terms.key())
                .u64(terms.authority())
                .u64(terms.untilMillis())
                .u32(terms.uses())
                .u8(terms.deliversKeys() ? 1 : 0);
        if (team != null) {
            team.write(to);
        }
        to.u64(deletedMillis).u8(longLived ? 1 : 0).u8(tallies.size());
        new TreeMap<>(tallies)
                .forEach((issuer, tally) -> to.u64(issuer).u32(tally.taken).u32(tally.returned));
        to.u8(sources.size());
        sources.forEach(to::u64);
        return to;
    }

    /** Reads a record, which is valid only if the reader ends complete. */
    static TokenRecord read(RecordReader from) {
        int format = from.u8();
        from.check(format >= FORMAT && format <= TEAM_FORMAT);
        TokenTerms terms = new TokenTerms(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.u64(),
                from.u64(),
                from.u32(),
                from.u8() == 1,
                format == EPHEMERAL_FORMAT,
                format == TEAM_FORMAT ? TeamGrant.read(from) : null);
        long deletedMillis = from.u64();
        boolean longLived = from.u8() == 1;
        from.check(terms.untilMillis() > 0 && terms.uses() > 0 && deletedMillis > 0);
        Map<Long, Tally> tallies = new TreeMap<>();
        for (int left = from.u8(); left > 0; left--) {
            long issuer = from.u64();
            Tally tally = new Tally(from.u32(), from.u32());
            from.check(tally.returned >= 0 && tally.returned <= tally.taken);
            tallies.put(issuer, tally);
        }
        List<Long> sources = from.list(from.u8(), RecordReader::u64);
        from.check(tallies.size() <= TALLIES_MAX && sources.size() <= SOURCES_MAX);
        return new TokenRecord(terms, deletedMillis, longLived, Map.copyOf(tallies), sources);
    }
}
