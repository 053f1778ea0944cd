package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.Synchronisation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds this agent's short shares that a subtotal has covered before any peer confirmed them. A subtotal does not say
 * which additions it includes, so repeating them could count them twice, and the agent can only report them.
 */
final class LateShares {
    private final long self;
    private final Synchronisation sync;
    private final List<Entry> unconfirmed = new ArrayList<>();

    /** The first of each counter. */
    private final Map<String, Entry> late = new LinkedHashMap<>();

    LateShares(long self, Synchronisation sync) {
        this.self = self;
        this.sync = sync;
    }

    void onPart(Entry entry) {
        Share share = Counter.share(entry);
        if (share == null) {
            return;
        }
        unconfirmed.removeIf(own -> Version.millis(own.version()) < sync.matchedMillis());
        if (share.isShort() && entry.owner() == self) {
            unconfirmed.removeIf(own -> own.key().equals(entry.key()));
            unconfirmed.add(entry);
        } else if (share.isSubtotal()) {
            for (Entry own : unconfirmed) {
                Share covered = Objects.requireNonNull(Counter.share(own));
                if (name(own).equals(name(entry))
                        && covered.endMillis() == share.endMillis()
                        && covered.closeMillis() <= share.closeMillis()
                        && late.size() < CounterWriter.COUNTERS_MAX) {
                    late.putIfAbsent(name(own), own);
                }
            }
        }
    }

    private static String name(Entry share) {
        return Objects.requireNonNull(Part.read(share)).name();
    }

    List<Entry> entries() {
        return List.copyOf(late.values());
    }
}
