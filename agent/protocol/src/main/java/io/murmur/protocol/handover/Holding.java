package io.murmur.protocol.handover;

import io.murmur.protocol.deletion.LeaveMarker;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.HandoverMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A part of an agent's state that a peer should save. */
sealed interface Holding {
    Scope scope();

    HandoverMessage.Item item(Hasher hasher);

    void forEach(Consumer<Entry> action);

    default boolean hasValue() {
        return this instanceof Single single && single.withValue;
    }

    /** The entries below a node of the trie. */
    record Subtree(Trie<Entry> trie, Scope scope, int depth, long path) implements Holding {
        static Subtree of(State state, Scope scope) {
            return new Subtree(state.trie(), scope, 1, scope.half());
        }

        @Override
        public HandoverMessage.Item item(Hasher hasher) {
            return new HandoverMessage.Subtree(
                    depth, path, trie.hashAt(depth, path, hasher).prefix());
        }

        @Override
        public void forEach(Consumer<Entry> action) {
            trie.forEachAt(depth, path, action);
        }

        /** Returns its children or, if it is small, its entries. */
        List<Holding> split() {
            List<Holding> parts = new ArrayList<>();
            int below = depth + Children.BITS;
            if (trie.sizeAt(depth, path) <= HandoverMessage.ITEMS_MAX || below > Trie.DEPTH_MAX) {
                forEach(entry -> parts.add(new Single(entry, false)));
                return parts;
            }
            for (long child = 0; child < Children.COUNT; child++) {
                long childPath = path | child << (Long.SIZE - below);
                if (trie.sizeAt(below, childPath) > 0) {
                    parts.add(new Subtree(trie, scope, below, childPath));
                }
            }
            return parts;
        }
    }

    /** One entry, with or without its large value. */
    record Single(Entry entry, boolean withValue) implements Holding {
        static Single of(Entry entry) {
            return new Single(entry, entry.kind() == Kind.REFERENCE);
        }

        @Override
        public Scope scope() {
            return entry.scope();
        }

        @Override
        public HandoverMessage.Item item(Hasher hasher) {
            return HandoverMessage.Single.of(entry, withValue);
        }

        @Override
        public void forEach(Consumer<Entry> action) {
            action.accept(entry);
        }
    }

    /**
     * Returns whether an entry is still current and must outlast this agent. Peers may have dropped the others for
     * good, and would never confirm them.
     */
    static boolean outlasts(Entry entry, Gossip gossip) {
        if (!entry.equals(gossip.local().state().get(entry.key()))
                || gossip.expiries().isExpired(entry)
                || gossip.expiries().expiresWithOwner(entry)
                || gossip.extension().isObsolete(entry)) {
            return false;
        }
        if (ExpiryRecord.is(entry)) {
            return !entry.isTombstone()
                    && !ExpiryRecord.isSpent(entry, gossip.local().wallMillis());
        }
        if (OwnedName.isInternal(entry)) {
            return entry.scope() == Scope.SWARM
                    && entry.owner() == gossip.local().id();
        }
        return !entry.equals(LeaveMarker.find(gossip.local().state()));
    }
}
