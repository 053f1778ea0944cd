package io.murmur.config.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FormatsTest {
    @Test
    void aTimeIsRoundedDownToTheSecond() {
        assertEquals("1970-01-01T00:00:01Z", Formats.time(1_999));
        assertEquals("1969-12-31T23:59:59Z", Formats.time(-1));
    }

    @Test
    void aDurationHasTheLargestUnitOfWhichItHasTwo() {
        assertEquals("1 second", Formats.duration(Duration.ofSeconds(1)));
        assertEquals("119 seconds", Formats.duration(Duration.ofSeconds(119)));
        assertEquals("119 minutes", Formats.duration(Duration.ofMinutes(119)));
        assertEquals("47 hours", Formats.duration(Duration.ofHours(47)));
        assertEquals("2 days", Formats.duration(Duration.ofDays(2)));
    }

    @Test
    void onlyOneIsSingular() {
        assertEquals("0 keys", Formats.count(0, "key"));
        assertEquals("1 key", Formats.count(1, "key"));
        assertEquals("2 keys", Formats.count(2, "key"));
    }
}
