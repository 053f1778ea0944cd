package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.testing.TestSwarm;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectionWatchTest {
    private final Troubles troubles = new Troubles();
    private long nanos;

    private CollectionWatch watch(String tombstone) {
        return new CollectionWatch(TestSwarm.parse("gossip: {tombstone: " + tombstone + "}"), troubles, () -> nanos);
    }

    private static void collect(CollectionWatch watch, Duration age) {
        watch.event(new Event.TombstonesCollected(1, Version.of(System.currentTimeMillis() - age.toMillis(), 0)));
    }

    private boolean isShortAfter(CollectionWatch watch, Duration time) {
        nanos += time.toNanos();
        watch.tick();
        return !troubles.reason(Trouble.HORIZON).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"auto, PT94S, true", "auto, PT23H, true", "auto, PT25H, false", "10m, PT10M, false", "10m, PT1M, true"})
    void aHorizonIsShortBelowADayUnlessItIsChosen(String tombstone, Duration age, boolean isShort) {
        CollectionWatch watch = watch(tombstone);
        collect(watch, age);
        watch.event(new CollectionEvent.CollectedForRoom(0));
        assertEquals(isShort, isShortAfter(watch, Duration.ZERO));
    }

    @Test
    void tombstonesThatWaitForAMemberAreAProblemWithARemedyWhileThatLasts() {
        CollectionWatch watch = watch("auto");
        watch.event(new CollectionEvent.KeptForAbsent());
        assertFalse(isShortAfter(watch, Duration.ZERO));
        assertTrue(troubles.reason(Trouble.RETENTION).contains("murmur forget"));

        assertFalse(isShortAfter(watch, Duration.ofMinutes(1)));
        assertTrue(troubles.active().isEmpty());
    }

    @Test
    void anAgentThatAdoptsAWatermarkHasNoProblem() {
        CollectionWatch watch = watch("auto");
        assertFalse(isShortAfter(watch, Duration.ZERO));
        collect(watch, Duration.ofSeconds(94));
        assertFalse(isShortAfter(watch, Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource({"PT94S, PT59M", "PT20H, PT19H59M"})
    void theProblemLastsUntilTheHorizonHasDoubledAndAtLeastAnHour(Duration age, Duration lasts) {
        CollectionWatch watch = watch("auto");
        collect(watch, age);
        watch.event(new CollectionEvent.CollectedForRoom(0));
        assertTrue(isShortAfter(watch, Duration.ZERO));
        assertTrue(isShortAfter(watch, lasts));
        assertFalse(isShortAfter(watch, Duration.ofMinutes(5)));
    }
}
