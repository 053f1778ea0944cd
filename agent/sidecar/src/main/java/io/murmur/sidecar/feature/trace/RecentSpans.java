package io.murmur.sidecar.feature.trace;

import io.murmur.config.Config;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.transport.WallClock;
import io.murmur.telemetry.recent.SpanBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent's buffer of spans: fills it, expires it and erases it. Thread-safe. */
public final class RecentSpans implements Feature {

    static final Duration RETENTION_MAX = Duration.ofMinutes(15);

    /** A tombstone whose every write erases all buffers. Every release hides keys with this prefix from readers. */
    private static final byte[] ERASURE = ("\0\3" + OwnedName.RESERVED + "\0spans").getBytes(StandardCharsets.US_ASCII);

    private static final Hash POSITION = Scope.SWARM.position(ERASURE, new Hasher());

    private final Node node;
    private final @Nullable SpanBuffer buffer;
    private final Runnable flush;
    /** The version of the last erasure. */
    private long erased;

    /**
     * Starts to maintain a buffer.
     *
     * @param flush moves the spans that have ended to the buffer
     */
    public RecentSpans(Node node, @Nullable SpanBuffer buffer, Runnable flush) {
        this.node = node;
        this.buffer = buffer;
        this.flush = flush;
        this.erased = erasure();
    }

    /** Returns null if the configuration turns the buffer off. */
    public static @Nullable SpanBuffer buffer(Config config) {
        long bytes = config.telemetry().traceBuffer().bytes();
        long retention =
                Math.min(RETENTION_MAX.toNanos(), config.store().eraseAfter().nanos() / 2);
        return bytes == 0 ? null : new SpanBuffer(bytes, retention, new WallClock());
    }

    /** Makes every agent erase its buffer, once gossip reaches it. An agent may have spans of any key. */
    public static void eraseEverywhere(Node node) throws ApiException {
        if (AgentCalls.await(node.writes().delete(ERASURE, Scope.SWARM, Condition.NONE))
                instanceof Outcome.Rejected rejected) {
            throw new ApiException(AgentCalls.problemFor(node, rejected.reason())
                    .withContext("the ledger is erased, but the spans that name its keys are not"));
        }
    }

    private long erasure() {
        Entry marker = node.view().state().get(POSITION);
        return marker == null ? 0 : marker.version();
    }

    @Override
    public void tick() {
        var _ = current();
    }

    /** Returns the version of the last erasure that the buffer has had. */
    synchronized long erased() {
        return erased;
    }

    /** Keeps a guest's spans, unless the buffer is off or they have missed an erasure. May block. */
    synchronized boolean keep(long guestErased, Consumer<SpanBuffer> keep) {
        SpanBuffer now = current();
        if (now == null || guestErased < erasure()) {
            return false;
        }
        keep.accept(now);
        return true;
    }

    boolean isOn() {
        return buffer != null;
    }

    /** Returns the buffer as of now, or null if it is off. May block. */
    synchronized @Nullable SpanBuffer current() {
        if (buffer != null) {
            flush.run();
            buffer.expire();
            long latest = erasure();
            if (latest > erased) {
                erased = latest;
                buffer.clear();
            }
        }
        return buffer;
    }
}
