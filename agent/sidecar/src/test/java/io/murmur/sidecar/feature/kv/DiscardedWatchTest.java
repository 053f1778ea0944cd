package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.host.store.DiscardedStore;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiscardedWatchTest {
    private final DiscardedStore store = new EphemeralStore(0).discarded();
    private final Troubles troubles = new Troubles();

    private DiscardedWatch startedAt(String time) {
        return new DiscardedWatch(
                Config.DEFAULT, store, troubles, () -> Instant.parse("2030-01-01T" + time + "Z"), () -> 0);
    }

    @Test
    void onlyValuesOfApplicationsAreReportedAndOnlyUntilTheDeadline() {
        List<Entry> entries = Stream.of(
                        new byte[] {'k'}, AggregateKey.RESULT.of("load").toArray())
                .map(key -> Entry.put(new Origin(1, 2, Scope.SWARM), key, key, new Hasher()))
                .toList();
        startedAt("00:00:00").event(new CollectionEvent.Reconciled(0, entries));

        startedAt("11:59:59").tick();
        String reason = troubles.reason(Trouble.DISCARDED);
        assertTrue(reason.matches(".* 1 value .*2030-01-01T12:00:00Z.*`murmur discarded`.*"), reason);

        startedAt("12:00:00").tick();
        assertEquals(List.of(), store.all());
        assertEquals("", troubles.reason(Trouble.DISCARDED));
    }

    @Test
    void aClockThatIsSetBackDelaysNoErasure() {
        AtomicLong hours = new AtomicLong();
        AtomicLong hoursBack = new AtomicLong();
        DiscardedWatch watch = new DiscardedWatch(
                Config.DEFAULT,
                store,
                troubles,
                () -> Instant.parse("2030-01-01T00:00:00Z").plus(Duration.ofHours(hours.get() - hoursBack.get())),
                () -> Duration.ofHours(hours.get()).toNanos());
        byte[] key = {'k'};
        watch.event(new CollectionEvent.Reconciled(
                0, List.of(Entry.put(new Origin(1, 2, Scope.SWARM), key, key, new Hasher()))));
        watch.tick();

        hoursBack.set(5);
        watch.tick();
        assertTrue(troubles.reason(Trouble.DISCARDED).contains("2030-01-01T07:00:00Z"));

        hours.set(12);
        IntStream.range(0, 10).forEach(_ -> watch.tick());
        assertEquals(List.of(), store.all());
    }
}
