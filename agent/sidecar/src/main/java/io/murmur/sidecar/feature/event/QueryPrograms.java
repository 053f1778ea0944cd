package io.murmur.sidecar.feature.event;

import io.murmur.protocol.event.SwarmEvent;
import io.murmur.schema.MurmurAttributes.StreamKind;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.event.EventDocuments.IncomingQueryDocument;
import io.murmur.telemetry.FeatureSignals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Passes queries to the programs that have subscribed to them, and their responses back. Thread-safe. */
public final class QueryPrograms {
    /** Beyond this number the oldest query expires early, so a program that never responds cannot block the others. */
    static final int PENDING_MAX = 4096;

    /** A subscriber to the queries of one name. */
    @FunctionalInterface
    interface Program {
        /** Takes a query without blocking. Returns false if the program is not reading its queries. */
        boolean offer(IncomingQueryDocument query);
    }

    /** @param responder null once the query has been answered */
    private record Pending(long endNanos, @Nullable Consumer<byte[]> responder) {}

    private final Map<String, Deque<Program>> programs = new HashMap<>();
    private final SequencedMap<String, Pending> pending = new LinkedHashMap<>();
    private final LongSupplier nanoClock;

    QueryPrograms(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized void subscribe(String name, Program program) {
        programs.computeIfAbsent(name, _ -> new ArrayDeque<>()).add(program);
    }

    synchronized void unsubscribe(String name, Program program) {
        programs.computeIfPresent(name, (_, all) -> all.remove(program) && all.isEmpty() ? null : all);
    }

    /** Passes a query to the next of its programs, in round-robin order. Returns whether one took it. */
    synchronized boolean dispatch(
            SwarmEvent query, long owner, long timeoutMillis, FeatureSignals signals, Consumer<byte[]> responder) {
        Deque<Program> candidates = programs.get(query.name());
        if (candidates == null || timeoutMillis <= 0) {
            return false;
        }
        String id = Encodings.hex(ThreadLocalRandom.current().nextLong());
        IncomingQueryDocument document =
                IncomingQueryDocument.of(id, query, owner, timeoutMillis, signals.delivered(StreamKind.QUERY));
        for (int tried = 0; tried < candidates.size(); tried++) {
            candidates.add(candidates.remove());
            if (candidates.getLast().offer(document)) {
                evict();
                pending.put(
                        id,
                        new Pending(nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis), responder));
                return true;
            }
        }
        return false;
    }

    private void evict() {
        while (pending.size() >= PENDING_MAX
                || (!pending.isEmpty() && isExpired(pending.firstEntry().getValue()))) {
            pending.pollFirstEntry();
        }
    }

    void respond(String id, byte[] response) throws ApiException {
        claim(id).accept(response);
    }

    private synchronized Consumer<byte[]> claim(String id) throws ApiException {
        Pending query = pending.get(id);
        if (query == null || isExpired(query)) {
            throw new ApiException(
                    ProblemKind.QUERY_EXPIRED, "respond within timeoutMillis, at the agent that delivered the query");
        }
        Consumer<byte[]> responder = query.responder();
        if (responder == null) {
            throw new ApiException(ProblemKind.ANSWERED, "the first response to this query was sent");
        }
        pending.put(id, new Pending(query.endNanos(), null));
        return responder;
    }

    private boolean isExpired(Pending query) {
        return nanoClock.getAsLong() - query.endNanos() >= 0;
    }
}
