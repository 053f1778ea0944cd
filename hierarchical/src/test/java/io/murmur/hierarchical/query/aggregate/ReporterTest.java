package io.murmur.hierarchical.query.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reports are coalesced and bounded. */
class ReporterTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Reading ONE = Reading.ofMillionths(1);
    private static final Reading TWO = Reading.ofMillionths(2);

    private final Reporter reporter = new Reporter(Readings.NONE);

    @Test
    void theFirstChangeIsPublishedAtOnceAndLaterOnesAtTheGroupsPace() {
        assertNull(reporter.poll(-SECOND, 100));
        reporter.report("a", ONE);
        assertEquals(Readings.NONE.with("a", ONE), reporter.poll(-SECOND, 100));
        reporter.report("a", TWO);
        reporter.report("b", ONE);
        assertNull(reporter.poll(4 * SECOND - 1, 100));
        assertEquals(Readings.NONE.with("b", ONE).with("a", TWO), reporter.poll(4 * SECOND, 100));
        reporter.report("a", TWO);
        assertNull(reporter.poll(60 * SECOND, 100));
        reporter.withdraw("a");
        reporter.withdraw("b");
        assertEquals(Readings.NONE, reporter.poll(60 * SECOND, 100));
    }

    @Test
    void aReportBeyondTheLimitsChangesNothing() {
        for (int i = 0; i < Readings.NAMES_MAX; i++) {
            reporter.report("é/ %".repeat(9) + (100 + i), ONE);
        }
        Readings full = reporter.current();
        assertEquals(full, Readings.decode(full.encode()));
        assertEquals(946, full.encode().length());
        assertThrows(IllegalArgumentException.class, () -> reporter.report("more", ONE));
        assertEquals(full, reporter.current());
        assertTrue(full.hasRoomFor(full.byName().firstKey()));
        for (String name : List.of("", "a\n", "é".repeat(25), "\uD800", "\uFFFD")) {
            assertFalse(Readings.isName(name), name);
        }
    }
}
