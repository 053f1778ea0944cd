package io.murmur.protocol.transfer;

import io.murmur.protocol.roster.Address;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The windows of the most recent sources. Transfers take turns in them, and share one bound that protects the socket. */
public final class Windows {
    private static final int SOURCES_MAX = 64;

    private final SequencedMap<Address, Window> bySource = new LinkedHashMap<>(2);
    private long turns;

    Window of(Address source) {
        Window window = bySource.computeIfAbsent(source, _ -> new Window());
        bySource.putLast(source, window);
        if (bySource.size() > SOURCES_MAX) {
            bySource.pollFirstEntry();
        }
        return window;
    }

    /** Sends the requests that have room. Call it after each input, with all transfers. */
    public void request(Collection<? extends Transfer> transfers, long nowNanos) {
        if (transfers.isEmpty()) {
            return;
        }
        for (Transfer transfer : transfers) {
            transfer.window.restartIfOld(nowNanos);
            transfer.window.inFlight = 0;
            transfer.window.full = false;
        }
        int free = Window.MAX;
        for (Transfer transfer : transfers) {
            free -= charge(transfer.window, transfer.partsInFlight());
        }
        for (Transfer next = next(transfers); next != null; next = next(transfers)) {
            int parts = next.partsToRequest();
            next.window.full = next.window.inFlight + parts > next.window.size;
            if (!next.window.full) {
                free -= charge(next.window, parts);
                if (free < 0) {
                    return;
                }
                next.turn = ++turns;
                next.request(parts, nowNanos);
            }
        }
    }

    /** Near sources count twice, because all their parts can be in the socket at once. Linux's default holds 180. */
    private static int charge(Window window, int parts) {
        window.inFlight += parts;
        return window.isNear() ? 2 * parts : parts;
    }

    private static @Nullable Transfer next(Collection<? extends Transfer> transfers) {
        Transfer next = null;
        for (Transfer transfer : transfers) {
            next = transfer.mayRequest() && (next == null || transfer.turn < next.turn) ? transfer : next;
        }
        return next;
    }
}
