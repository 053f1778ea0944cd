package io.murmur.client.event;

import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decodes a stream that has no state, only what arrives after it is ready. */
record Arrivals<T>(Request request, Function<ServerEvent, Optional<T>> parse) implements WatchDecoder<T> {
    @Override
    public String path() {
        return request.target();
    }

    @Override
    public boolean awaitsReady() {
        return true;
    }

    @Override
    public @Nullable T decode(ServerEvent event) {
        return parse.apply(event).orElse(null);
    }
}
