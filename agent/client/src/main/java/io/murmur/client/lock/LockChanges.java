package io.murmur.client.lock;

import io.murmur.client.common.Change;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes the watch of several locks. Each connection starts with the held locks, which become a snapshot. */
final class LockChanges implements WatchDecoder<Change<LockState>> {
    private final Request request;
    private final List<LockState> held = new ArrayList<>();
    private boolean isReady;

    LockChanges(Request request) {
        this.request = request;
    }

    @Override
    public String path() {
        return request.target();
    }

    @Override
    public void onConnect() {
        held.clear();
        isReady = false;
    }

    @Override
    public @Nullable Change<LockState> decode(ServerEvent event) {
        if (event.name().equals("ready")) {
            isReady = true;
            return new Change.Snapshot<>(List.copyOf(held));
        }
        if (!event.name().equals("lock")) {
            return null;
        }
        LockState lock = LockState.of(event.data());
        if (!isReady) {
            held.add(lock);
            return null;
        }
        return lock.holders().isEmpty() ? new Change.Delete<>(lock.name()) : new Change.Put<>(lock);
    }
}
