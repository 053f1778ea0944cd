package io.murmur.hierarchical.query.aggregate.publish;

import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of an aggregate, as the leader of the swarm has written it.
 *
 * @param gatheredMillis when its gather started, in Unix milliseconds
 * @param total signed by the leader, and without a proof
 */
public record PublishedTotal(Definition definition, long gatheredMillis, Coverage coverage, Total total) {
    /** The leader republishes an unchanged result this often, so that readers can detect a stale one. */
    private static final long HEARTBEAT_MILLIS = 30_000;

    /** A result has expired once it is this old. */
    public static final long AGE_MILLIS_MAX = 2 * HEARTBEAT_MILLIS;

    /** Clocks may differ by this much. */
    private static final long AHEAD_MILLIS_MAX = 10_000;

    private static final int FORMAT = 1;

    /**
     * Returns the result in a state. Returns null if it is absent, malformed, expired or for another definition; the
     * reader then gathers one itself.
     */
    public static @Nullable PublishedTotal find(State state, Definition definition, long nowMillis, Hasher hasher) {
        Entry entry =
                state.get(Scope.SWARM, AggregateKey.RESULT.of(definition.name()).toArray(), hasher);
        PublishedTotal found = entry == null ? null : decode(definition, Bytes.of(entry.value()));
        boolean current = found != null
                && found.gatheredMillis >= nowMillis - AGE_MILLIS_MAX
                && found.gatheredMillis <= nowMillis + AHEAD_MILLIS_MAX;
        return current ? found : null;
    }

    private static @Nullable PublishedTotal decode(Definition definition, Bytes value) {
        RecordReader from = new RecordReader(value);
        from.check(from.u8() == FORMAT && from.sized(value.length()).equals(definition.value()));
        return from.ifComplete(
                new PublishedTotal(definition, from.u64(), Coverage.read(from), Total.read(definition, from)));
    }

    Bytes encode() {
        RecordWriter to =
                new RecordWriter().u8(FORMAT).sized(definition.value()).u64(gatheredMillis);
        coverage.write(to);
        total.write(to);
        return to.toBytes();
    }

    /**
     * Returns whether a leader should write this result over a stored one. Trees that have not united yet share their
     * entries, so the smaller ones yield rather than overwrite each other's results.
     *
     * @param leadsSinceMillis since when it leads; another signer's result from before that is its predecessor's
     */
    boolean replaces(PublishedTotal stored, long leadsSinceMillis) {
        boolean yields = stored.signer() != signer()
                && stored.gatheredMillis >= leadsSinceMillis
                && coverage.partial()
                && stored.coverage.partial()
                && stored.coverage.agents() >= coverage.agents();
        return !yields
                && (stored.ageMillis(gatheredMillis) >= HEARTBEAT_MILLIS
                        || !stored.coverage.equals(coverage)
                        || !stored.total.summary().equals(total.summary()));
    }

    private long signer() {
        return Objects.requireNonNull(total.step()).signer();
    }

    /** Returns the time since the gather. The leader may since have confirmed the figures without writing them. */
    public long ageMillis(long nowMillis) {
        return Math.max(0, nowMillis - gatheredMillis);
    }

    public Gathered.Outcome outcome() {
        return coverage.partial() ? Gathered.Outcome.PARTIAL : Gathered.Outcome.WHOLE;
    }
}
