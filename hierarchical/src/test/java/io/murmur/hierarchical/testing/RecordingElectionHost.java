package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.election.ElectionHost;
import io.murmur.hierarchical.tree.election.ElectionRejection;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import java.util.ArrayList;
import java.util.List;

/** An election host that records every call. */
public final class RecordingElectionHost implements ElectionHost {
    public final List<ElectionMessage> sent = new ArrayList<>();
    public final List<Long> sentTo = new ArrayList<>();
    public final List<ElectionEvent> events = new ArrayList<>();
    public final List<Long> timers = new ArrayList<>();
    public final List<Object> persisted = new ArrayList<>();
    /** Whether the send limit is reached. */
    public boolean full;
    /** Whether writes to disk fail. */
    public boolean failing;

    @Override
    public boolean send(long to, ElectionMessage message) {
        if (!full) {
            sent.add(message);
            sentTo.add(to);
        }
        return !full;
    }

    @Override
    public void schedule(long delayNanos, long token) {
        timers.add(token);
    }

    @Override
    public boolean persist(long term, long vote) {
        return !failing && persisted.add(List.of(term, vote));
    }

    @Override
    public boolean persist(Configuration configuration) {
        return !failing && persisted.add(configuration);
    }

    @Override
    public void observe(ElectionEvent event) {
        events.add(event);
    }

    public void clear() {
        sent.clear();
        sentTo.clear();
        events.clear();
        timers.clear();
        persisted.clear();
    }

    /** Returns the token of the latest timer. */
    public long token() {
        return timers.getLast();
    }

    /** Returns the rejection reasons since the last {@link #clear}. */
    public List<ElectionRejection> rejections() {
        return events.stream()
                .filter(event -> event instanceof ElectionEvent.Rejected)
                .map(event -> ((ElectionEvent.Rejected) event).reason())
                .toList();
    }
}
