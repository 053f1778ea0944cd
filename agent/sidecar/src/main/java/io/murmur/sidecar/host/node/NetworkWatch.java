package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/** Records the round trips of recent exchanges with other agents, and the write rate of the last minute. */
public final class NetworkWatch implements Observer {
    private static final int EXCHANGES_MAX = 2_048;
    private static final int SECONDS = 60;
    private static final long NANOS = 1_000_000_000L;
    private static final long UNANSWERED = -1;

    private final LongSupplier clock;
    private final long[] peers = new long[EXCHANGES_MAX];
    private final long[] nanos = new long[EXCHANGES_MAX];
    private final int[] writes = new int[SECONDS];
    private final long startNanos;
    private long exchanges;
    private long second;

    NetworkWatch(LongSupplier clock) {
        this.clock = clock;
        this.startNanos = clock.getAsLong();
    }

    /**
     * A completed exchange.
     *
     * @param peer the peer's id
     * @param nanos the round-trip time
     */
    public record RoundTrip(long peer, long nanos) {}

    /**
     * Recent network statistics.
     *
     * @param answered the completed exchanges
     * @param unanswered the number of exchanges that timed out
     * @param writesPerSecond local and remote writes together
     */
    public record NetworkSnapshot(List<RoundTrip> answered, int unanswered, double writesPerSecond) {}

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.ExchangeCompleted ended -> recordExchange(ended.peer(), ended.durationNanos());
            case Event.ExchangesTimedOut missing -> {
                for (int i = 0; i < missing.count(); i++) {
                    recordExchange(0, UNANSWERED);
                }
            }
            case Event.EntryWritten written when written.entry().scope() != Scope.AGENT -> recordWrite();
            case Event.EntryApplied applied when applied.delayNanos() < SECONDS * NANOS -> recordWrite();
            default -> {}
        }
    }

    private synchronized void recordExchange(long peer, long duration) {
        int slot = (int) (exchanges++ % EXCHANGES_MAX);
        peers[slot] = peer;
        nanos[slot] = duration;
    }

    private synchronized void recordWrite() {
        advance();
        writes[(int) (second % SECONDS)]++;
    }

    /** Advances the ring of per-second counters to now, zeroing the buckets it passes. */
    private void advance() {
        long now = (clock.getAsLong() - startNanos) / NANOS;
        if (now - second >= SECONDS) {
            Arrays.fill(writes, 0);
            second = now;
        }
        while (second < now) {
            writes[(int) (++second % SECONDS)] = 0;
        }
    }

    /** Returns the current statistics. Thread-safe. */
    public synchronized NetworkSnapshot snapshot() {
        advance();
        List<RoundTrip> answered = new ArrayList<>();
        int unanswered = 0;
        for (int i = 0; i < Math.min(exchanges, EXCHANGES_MAX); i++) {
            if (nanos[i] == UNANSWERED) {
                unanswered++;
            } else {
                answered.add(new RoundTrip(peers[i], nanos[i]));
            }
        }
        double elapsed = Math.clamp((clock.getAsLong() - startNanos) / (double) NANOS, 1, SECONDS);
        return new NetworkSnapshot(answered, unanswered, Arrays.stream(writes).sum() / elapsed);
    }
}
