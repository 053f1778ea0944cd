package io.murmur.sidecar.feature.admin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class DroppedKeysTest {
    private final DroppedKeys dropped = new DroppedKeys();

    @Test
    void aKeyThatTheOperatorHasRemovedStaysRefused() {
        dropped.record(List.of("new", "old"), List.of("new"), false, 0);
        assertTrue(dropped.refuses("old", Long.MAX_VALUE));
        assertFalse(dropped.refuses("new", 0));
    }

    @Test
    void aKeyThatADeliveryHasReplacedIsRefusedForAWhile() {
        dropped.record(List.of("old"), List.of("new"), true, 0);
        assertTrue(dropped.refuses("old", DroppedKeys.DELIVERY_NANOS - 1));
        assertFalse(dropped.refuses("old", DroppedKeys.DELIVERY_NANOS));
    }
}
