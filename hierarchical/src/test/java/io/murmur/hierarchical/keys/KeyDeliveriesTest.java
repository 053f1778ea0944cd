package io.murmur.hierarchical.keys;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyDeliveriesTest {
    private static final int OLD = 1;
    private static final int NEW = 2;
    private static final List<Integer> RING = List.of(NEW);

    private final KeyDeliveries deliveries = new KeyDeliveries();

    @Test
    void aKeyThatTheOperatorHasRemovedStaysRefused() {
        deliveries.onRingChanged(List.of(NEW, OLD), RING, false, 0);
        assertFalse(deliveries.accepts(List.of(OLD), RING, null, Long.MAX_VALUE));
        assertFalse(deliveries.accepts(List.of(3, OLD), RING, null, 0), "even behind a new primary");
        assertTrue(deliveries.accepts(List.of(3), RING, null, 0));
    }

    @Test
    void aKeyThatADeliveryHasReplacedIsRefusedForAWhile() {
        deliveries.onRingChanged(List.of(OLD), RING, true, 0);
        assertFalse(deliveries.accepts(List.of(OLD), RING, null, KeyDeliveries.DELIVERY_NANOS - 1));
        assertTrue(deliveries.accepts(List.of(OLD), RING, null, KeyDeliveries.DELIVERY_NANOS));
    }

    @Test
    void aKeyThatLostAForkIsAcceptedButNotAFormerPrimary() {
        int rival = 3;
        KeyPlan.Item old = new KeyPlan.Item(OLD, Bytes.NONE);
        KeyPlan.Item added = new KeyPlan.Item(NEW, Bytes.NONE);
        deliveries.onPlan(new KeyPlan(List.of(old, added), List.of()), List.of(OLD));
        deliveries.onPlan(new KeyPlan(List.of(added, old), List.of(rival)), List.of(OLD, NEW));
        deliveries.onRingChanged(List.of(OLD, NEW), RING, false, 0);
        KeyPlan last = new KeyPlan(List.of(added), List.of(OLD, rival));
        assertTrue(deliveries.accepts(List.of(rival), RING, last, 0));
        assertFalse(deliveries.accepts(List.of(OLD), RING, last, 0));
    }

    @Test
    void afterTheSidesOfAForkHaveSwappedKeysOnlyOneReturns() {
        KeyDeliveries other = new KeyDeliveries();
        deliveries.onRingChanged(List.of(3), List.of(4), true, 0);
        other.onRingChanged(List.of(4), List.of(3), true, 0);
        long nanos = KeyDeliveries.UPWARD_DELIVERY_NANOS;
        assertFalse(deliveries.accepts(List.of(3), List.of(4), null, nanos));
        assertTrue(other.accepts(List.of(4), List.of(3), null, nanos));
    }

    @Test
    void anAgentThatRanBeforeTheFirstPlanKnowsThatItsRetiredKeysAreNew() {
        int rival = 3;
        KeyPlan first = new KeyPlan(
                List.of(new KeyPlan.Item(NEW, Bytes.NONE), new KeyPlan.Item(OLD, Bytes.NONE)), List.of(rival));
        KeyDeliveries newcomer = new KeyDeliveries();
        newcomer.onPlan(first, List.of(OLD));
        deliveries.onNoPlan();
        deliveries.onPlan(first, List.of(OLD));
        assertTrue(deliveries.accepts(List.of(rival), List.of(NEW, OLD), first, 0));
        assertFalse(newcomer.accepts(List.of(rival), List.of(NEW, OLD), first, 0));
    }

    @Test
    void aKeyThatThePlanHasRetiredIsRefusedAfterARestartToo() {
        KeyPlan plan = new KeyPlan(List.of(new KeyPlan.Item(NEW, Bytes.NONE)), List.of(OLD));
        assertFalse(deliveries.accepts(List.of(OLD), RING, plan, 0));
    }
}
