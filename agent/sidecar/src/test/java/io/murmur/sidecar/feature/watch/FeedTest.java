package io.murmur.sidecar.feature.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FeedTest {
    private final Feed feed = new Feed(1, 4, 1 << 20);

    @Test
    void publishesAChangeOnlyOnceReadsReflectIt() {
        AtomicInteger notifications = new AtomicInteger();
        feed.addListener(notifications::incrementAndGet);
        change(1);
        assertEquals(0, notifications.get());
        assertEquals(0, feed.from(0, 10).changes().size());
        feed.viewPublished();
        assertEquals(1, notifications.get());
        assertEquals(1, feed.from(0, 10).changes().size());
        feed.viewPublished();
        assertEquals(1, notifications.get(), "nothing changed since");
    }

    @Test
    void aWatchThatStartsBeforeAChangeIsPublishedReceivesIt() {
        change(1);
        long start = feed.position();
        feed.viewPublished();
        assertEquals(1, feed.from(start, 10).changes().size());
    }

    @Test
    void reportsAnOverflowOnlyOnceTheChangesArePublished() {
        change(6);
        assertFalse(feed.from(0, 10).lost());
        feed.viewPublished();
        assertTrue(feed.from(0, 10).lost());
        assertFalse(feed.from(feed.position(), 10).lost());
    }

    @Test
    void reportsThatADiscardedKeyWentAndCameBack() {
        Entry entry = Entry.put(new Origin(1, 1, Scope.SWARM), new byte[] {1}, new byte[1], new Hasher());
        feed.event(new CollectionEvent.Reconciled(0, List.of(entry)));
        feed.event(new Event.EntryRevived(entry));
        feed.viewPublished();
        assertEquals(
                List.of(true, false),
                feed.from(0, 10).changes().stream()
                        .map(change -> Objects.requireNonNull(change.entry()).isTombstone())
                        .toList());
    }

    @Test
    void evictsByTotalSize() {
        Feed narrow = new Feed(1, 100, 10_000);
        for (int i = 1; i <= 50; i++) {
            narrow.event(new Event.EntryWritten(
                    Entry.put(new Origin(i, 1, Scope.SWARM), new byte[] {1}, new byte[1_000], new Hasher())));
        }
        narrow.viewPublished();
        int retained = narrow.from(0, 100).changes().size();
        assertTrue(retained >= 9 && retained <= 11, retained + " changes");
        assertTrue(narrow.from(0, 100).lost());
    }

    private void change(int times) {
        for (int i = 1; i <= times; i++) {
            feed.event(new Event.EntryWritten(
                    Entry.put(new Origin(i, 1, Scope.SWARM), new byte[] {1}, new byte[0], new Hasher())));
        }
    }
}
