package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Change;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decodes the watch of a set or map. It lists the elements once the stream is open, so that no change falls between. */
final class ElementChanges<T> implements WatchDecoder<Change<T>> {
    private final Request request;
    private final Supplier<Stream<T>> list;
    private final Function<JsonNode, Change<T>> parse;
    private boolean needsSnapshot = true;

    ElementChanges(Request request, Supplier<Stream<T>> list, Function<JsonNode, Change<T>> parse) {
        this.request = request;
        this.list = list;
        this.parse = parse;
    }

    @Override
    public String path() {
        return request.target();
    }

    @Override
    public @Nullable Change<T> decode(ServerEvent event) {
        needsSnapshot |= event.name().equals("reset");
        if (needsSnapshot) {
            Change<T> snapshot = new Change.Snapshot<>(list.get().toList());
            needsSnapshot = false;
            return snapshot;
        }
        return event.name().equals("change") ? parse.apply(event.data()) : null;
    }
}
