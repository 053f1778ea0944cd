package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Pending fetches of large values. */
final class ContentRequests implements Observer {
    private static final long TIMEOUT_SECONDS = 30;

    private final Map<Hash, CompletableFuture<Boolean>> pending = new ConcurrentHashMap<>();

    /** Completes with whether the value arrived. Concurrent requests for one value share the future. */
    CompletableFuture<Boolean> await(Hash content) {
        return pending.computeIfAbsent(
                content,
                wanted -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .whenComplete((arrived, failure) -> pending.remove(wanted)));
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.ContentFetched fetched -> complete(fetched.content(), true);
            case Event.ContentMissing missing -> complete(missing.content(), false);
            default -> {}
        }
    }

    private void complete(Hash content, boolean arrived) {
        CompletableFuture<Boolean> waiting = pending.remove(content);
        if (waiting != null) {
            waiting.complete(arrived);
        }
    }
}
