package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.enrol.TokenRecord.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Issuers agree on a token, in whatever order and however often they hear of it. */
class TokenRecordProperties {
    private static final Bytes KEY = Bytes.of(new byte[32]);

    @Provide
    Arbitrary<TokenRecord> records() {
        Arbitrary<Long> times = Arbitraries.of(1L, 2L, TokenTerms.NEVER);
        Arbitrary<Boolean> flags = Arbitraries.of(true, false);
        Arbitrary<TokenTerms> terms = Combinators.combine(
                        times, Arbitraries.of(1, 20, 500, TokenTerms.UNLIMITED), flags)
                .as((until, uses, keys) -> new TokenTerms(KEY, 7, until, uses, keys));
        Arbitrary<Integer> counts = Arbitraries.of(0, 1, 2, 9, Integer.MAX_VALUE);
        Arbitrary<Tally> tally = Combinators.combine(counts, counts)
                .as((one, other) -> new Tally(Math.max(one, other), Math.min(one, other)));
        Arbitrary<Map<Long, Tally>> tallies =
                Arbitraries.maps(Arbitraries.longs().between(-12, 12), tally).ofMaxSize(TokenRecord.TALLIES_MAX);
        return Combinators.combine(terms, times, flags, tallies)
                .as((allowed, deleted, longLived, used) ->
                        new TokenRecord(allowed, deleted, longLived, used, List.of()));
    }

    @Property(tries = 300)
    void mergingIsASemilattice(
            @ForAll("records") TokenRecord a, @ForAll("records") TokenRecord b, @ForAll("records") TokenRecord c) {
        assertEquals(a, a.merge(a));
        assertEquals(a.merge(b), b.merge(a));
        assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
    }

    @Property(tries = 300)
    void noReportWidensOrUndeletesAToken(@ForAll("records") TokenRecord known, @ForAll("records") TokenRecord heard) {
        TokenRecord merged = known.merge(heard);
        assertTrue(merged.isDeleted() || !known.isDeleted());
        assertTrue(merged.terms().uses() <= known.terms().uses());
        assertTrue(merged.terms().untilMillis() <= known.terms().untilMillis());
        assertTrue(known.terms().deliversKeys() || !merged.terms().deliversKeys());
        assertTrue(merged.tallies().size() <= TokenRecord.TALLIES_MAX);
    }

    @Property(tries = 100)
    void aReportIsReadOnlyWhole(@ForAll("records") TokenRecord token) {
        TokenReport report = new TokenReport(1, token.via(2), List.of(3L, 4L));
        byte[] bytes = report.encode().toArray();
        assertEquals(report, TokenReport.read(1, Bytes.of(bytes)));
        for (int length = 0; length < bytes.length; length++) {
            assertNull(TokenReport.read(1, Bytes.of(Arrays.copyOf(bytes, length))));
        }
    }
}
