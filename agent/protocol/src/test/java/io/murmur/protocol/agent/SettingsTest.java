package io.murmur.protocol.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.testing.TestSettings;
import org.junit.jupiter.api.Test;

class SettingsTest {
    /** With a shorter retention, an agent could collect tombstones before it detects a partition. */
    @Test
    void rejectsARetentionTooShortToDetectAPartition() {
        Settings lan = Settings.lan();
        long least = Settings.retentionNanosMin(lan.gossip(), lan.membership());
        assertEquals(least, TestSettings.withRetention(lan, least).gossip().tombstoneNanos());
        assertThrows(IllegalArgumentException.class, () -> TestSettings.withRetention(lan, least - 1));
    }
}
