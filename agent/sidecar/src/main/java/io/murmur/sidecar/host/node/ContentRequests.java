package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Pending fetches of large values. */
final class ContentRequests implements Observer {
    private static final long TIMEOUT_SECONDS = 30;

    private final Map<Hash, CompletableFuture<@Nullable Bytes>> pending = new ConcurrentHashMap<>();

    /** Completes with the value, whether or not it is stored, or with null. Concurrent requests for one value share the future. */
    CompletableFuture<@Nullable Bytes> await(Hash content) {
        return pending.computeIfAbsent(
                content,
                wanted -> new CompletableFuture<@Nullable Bytes>()
                        .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .whenComplete((_, _) -> pending.remove(wanted)));
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.ContentFetched fetched -> complete(fetched.content(), fetched.bytes());
            case Event.ContentMissing missing -> complete(missing.content(), null);
            default -> {}
        }
    }

    void complete(Hash content, @Nullable Bytes value) {
        CompletableFuture<@Nullable Bytes> waiting = pending.remove(content);
        if (waiting != null) {
            waiting.complete(value);
        }
    }
}
