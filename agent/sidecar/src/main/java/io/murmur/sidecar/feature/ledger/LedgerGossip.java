package io.murmur.sidecar.feature.ledger;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.PublishedIndex;
import java.util.ArrayList;
import java.util.List;

/** The entries that agents publish about the ledger: member records and shard roots. Thread-safe. */
public final class LedgerGossip implements Observer {
    private static final String PREFIX = OwnedName.RESERVED + "ledger/";

    static final String CARD = PREFIX + "card";

    /** Present while its agent accepts only connections that prove an identity. */
    static final String IDENTITIES = PREFIX + "identities";
    /** Followed by a shard number. */
    static final String ROOT = PREFIX + "root/";

    /** The root of an agent's latest proof, if no leader had published that root. */
    static final String PROVED = ROOT + "proved";

    /** Holds only key hashes: a proof needs its entry and its state from the same view. */
    private final PublishedIndex<Hash> index =
            new PublishedIndex<>(name -> name.startsWith(PREFIX), (_, entry) -> entry.key(), (_, _, _) -> {});

    /** Returns the reserved name in a key, or the empty string if it has none. */
    static String name(byte[] key) {
        return PublishedIndex.name(key);
    }

    PublishedIndex<Hash> index() {
        return index;
    }

    @Override
    public void event(Event event) {
        index.event(event);
    }

    @Override
    public void viewPublished() {
        index.viewPublished();
    }

    /** Returns a view's entries whose names start with a prefix, including expired ones that are not deleted yet. */
    List<Entry> entries(View view, String prefix) {
        List<Entry> found = new ArrayList<>();
        index.items().filter(item -> item.name().startsWith(prefix)).forEach(item -> {
            Entry entry = view.state().get(item.value());
            if (entry != null && entry.kind() == Kind.INLINE) {
                found.add(entry);
            }
        });
        return found;
    }
}
