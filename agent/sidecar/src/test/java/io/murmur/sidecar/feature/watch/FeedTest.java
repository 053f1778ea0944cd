package io.murmur.sidecar.feature.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.Translation;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeedTest {
    private final Feed feed = new Feed(1, 4, 1 << 20);
    private final AtomicInteger notifications = new AtomicInteger();

    @Test
    void publishesAChangeOnlyOnceReadsReflectIt() {
        var _ = open(feed, 0);
        change(1);
        assertEquals(0, notifications.get());
        assertEquals(0, from(feed, 0).size());
        feed.viewPublished();
        assertEquals(1, notifications.get());
        assertEquals(1, from(feed, 0).size());
        feed.viewPublished();
        assertEquals(1, notifications.get(), "nothing changed since");
    }

    @Test
    void aWatchThatStartsBeforeAChangeIsPublishedReceivesIt() {
        change(1);
        Feed.Cursor cursor = open(feed, feed.position());
        feed.viewPublished();
        assertEquals(1, notifications.get());
        assertNotNull(feed.read(cursor));
    }

    @Test
    void aClosedWatchIsNotWoken() {
        Feed.Cursor cursor = open(feed, 0);
        change(1);
        feed.close(cursor);
        change(1);
        feed.viewPublished();
        assertEquals(0, notifications.get());
    }

    @Test
    void watchesShareTheBytesOfAnEventOnlyIfTheyShowItAlike() {
        Translation team = new Translation() {
            @Override
            public String show(String component, String stored) {
                return "shown";
            }
        };
        Function<Translation, byte[]> encode = names ->
                feed.events.encode(7, new EventStream.Event("change", "7", new ResetDocument("stored"), names));
        // A collection between two calls may drop the bytes. Arrays are distinct by identity.
        assertTrue(Stream.generate(() -> encode.apply(Translation.NONE))
                        .limit(5)
                        .distinct()
                        .count()
                < 5);
        assertEquals(
                "event: change\nid: 7\ndata: {\"reason\":\"shown\"}\n\n",
                new String(encode.apply(team), StandardCharsets.UTF_8));
    }

    @Test
    void reportsAnOverflowOnlyOnceTheChangesArePublished() {
        change(6);
        assertEquals(List.of(), from(feed, 0));
        feed.viewPublished();
        assertTrue(from(feed, 0).getFirst().isGap());
        assertEquals(List.of(), from(feed, feed.position()));
    }

    @Test
    void reportsThatADiscardedKeyWentAndCameBack() {
        Entry entry = Entry.put(new Origin(1, 1, Scope.SWARM), new byte[] {1}, new byte[1], new Hasher());
        feed.event(new CollectionEvent.Reconciled(0, List.of(entry)));
        feed.event(new Event.EntryRevived(entry));
        feed.viewPublished();
        assertEquals(
                List.of(true, false),
                from(feed, 0).stream()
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
        assertEquals(9, from(narrow, 50 - 9).size());
        assertTrue(from(narrow, 50 - 12).getFirst().isGap());
    }

    private Feed.Cursor open(Feed of, long position) {
        Feed.Cursor cursor = new Feed.Cursor(Interest.inKeys(Scope.SWARM, List.of(new byte[0])));
        of.open(cursor, position, notifications::incrementAndGet);
        return cursor;
    }

    private List<Feed.Change> from(Feed of, long position) {
        Feed.Cursor cursor = open(of, position);
        List<Feed.Change> changes = drain(of, cursor);
        of.close(cursor);
        return changes;
    }

    static List<Feed.Change> drain(Feed of, Feed.Cursor cursor) {
        List<Feed.Change> changes = new ArrayList<>();
        for (Feed.Change change = of.read(cursor); change != null; change = of.read(cursor)) {
            changes.add(change);
        }
        return changes;
    }

    private void change(int times) {
        for (int i = 1; i <= times; i++) {
            feed.event(new Event.EntryWritten(
                    Entry.put(new Origin(i, 1, Scope.SWARM), new byte[] {1}, new byte[0], new Hasher())));
        }
    }
}
