package io.murmur.sidecar.watch;

import io.murmur.protocol.ending.EndNote;
import io.murmur.protocol.ending.KeyEnds;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.http.ChangeStream;
import io.murmur.sidecar.http.EventStream;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.kv.KeyPrefixes;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.watch.WatchDocuments.ChangeDocument;
import io.murmur.sidecar.watch.WatchDocuments.ResetDocument;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends changes to one client as server-sent events. It sends as much as the connection takes, and later catches up from the
 * feed's history. If the history is too short for that, it sends {@code reset}, and the client should read everything again.
 * Belongs to the connection's loop.
 */
public final class Watch implements ChangeStream {
    private static final int SLICE = 128;

    private final EventStream stream;
    private final Feed feed;
    private final String name;
    private final Selection wanted;
    private long position;

    /** Says what a client is told. */
    @FunctionalInterface
    public interface Selection {
        /** Returns the document about a change. Null if the client does not want it. */
        @Nullable
        Object document(Feed.Change change);
    }

    /**
     * Selects changes: entries of a scope whose keys begin in some way, members, or both. Without a prefix, nobody wants the
     * notes of agents about keys that end.
     *
     * @param internal whether the agents' own entries are wanted even without a prefix
     * @param ends tells when entries end
     */
    public record Wanted(
            @Nullable Scope scope,
            boolean members,
            KeyPrefixes prefixes,
            boolean internal,
            long self,
            Supplier<KeyEnds> ends)
            implements Selection {
        private boolean wants(Feed.Change change) {
            Entry entry = change.entry();
            if (entry == null) {
                return members;
            }
            return entry.scope() == scope
                    && prefixes.begin(entry.keyBytes())
                    && (change.ended() || !ends.get().hide(entry)) // it may have come after its end
                    && !(prefixes.areOpen() && (EndNote.is(entry) || (!internal && Entries.isReserved(entry))));
        }

        @Override
        public @Nullable ChangeDocument document(Feed.Change change) {
            if (!wants(change)) {
                return null;
            }
            Entry entry = change.entry();
            Member member = change.member();
            if (entry == null) {
                MemberDocument now = member == null ? null : MemberDocument.of(member, self);
                return new ChangeDocument("member", null, now, null, null);
            }
            EntryDocument written = EntryDocument.of(entry, ends.get());
            return new ChangeDocument(
                    entry.isTombstone() || change.ended() ? "delete" : "put",
                    change.ended() ? written.deleted() : written,
                    null,
                    change.delayNanos() / 1_000_000,
                    change.ended() ? true : null);
        }
    }

    /** @param name what the server-sent events are called */
    public Watch(EventStream stream, Feed feed, String name, Selection wanted) {
        this.stream = stream;
        this.feed = feed;
        this.name = name;
        this.wanted = wanted;
    }

    /** Begins after the last event of an earlier watch. Begins with the next change if there was none, or if it is too old. */
    public void begin(@Nullable String lastId, long heartbeatNanos) {
        long resumed = lastId == null ? feed.position() : feed.after(lastId);
        position = resumed < 0 ? feed.position() : resumed;
        stream.say("ready", feed.id(position - 1), "{}");
        if (resumed < 0) {
            reset();
        }
        Runnable listener = stream.coalescing(this::drain);
        feed.listen(listener);
        stream.begin(heartbeatNanos, () -> feed.forget(listener));
        drain();
    }

    @Override
    public void drain() {
        if (!stream.takes()) {
            return; // called again when the connection takes more; it may be in the middle of a write now
        }
        while (stream.takes()) {
            Feed.Slice slice = feed.from(position, SLICE);
            if (slice.lost()) {
                position = feed.position();
                reset();
                continue;
            }
            if (slice.changes().isEmpty()) {
                break;
            }
            for (Feed.Change change : slice.changes()) {
                position = change.position() + 1;
                Object document = wanted.document(change);
                if (document != null) {
                    stream.say(name, feed.id(change.position()), Json.text(document));
                }
            }
        }
        stream.flush();
    }

    private void reset() {
        stream.say(
                "reset",
                feed.id(position - 1),
                Json.text(new ResetDocument("the position asked for is no longer remembered")));
    }
}
