package io.murmur.sidecar.feature.watch;

import io.murmur.sidecar.api.http.EventStream.Event;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a change once for all watches that show it alike. They read it within moments of each other, so the bytes are
 * held weakly, and need no share of the heap. Thread-safe.
 */
final class EncodedEvents {
    private final AtomicReferenceArray<@Nullable WeakReference<Encoded>> recent = new AtomicReferenceArray<>(1_024);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Encoded(Event event, byte[] bytes) {}

    /** @param position that of the event's change in the feed */
    byte[] encode(long position, Event event) {
        int slot = (int) (position % recent.length());
        WeakReference<Encoded> held = recent.get(slot);
        Encoded encoded = held == null ? null : held.get();
        if (encoded == null || !encoded.event.equals(event)) {
            encoded = new Encoded(event, event.encode());
            recent.set(slot, new WeakReference<>(encoded));
        }
        return encoded.bytes;
    }
}
