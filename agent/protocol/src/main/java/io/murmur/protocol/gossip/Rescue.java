package io.murmur.protocol.gossip;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the entries that a higher watermark covers, but that its holders never had. They are set aside while the agent
 * follows the watermark, and then put back unchanged: an agent accepts old entries from a peer with its own watermark.
 */
final class Rescue {
    /** For this long after its last exchange, what an agent receives is assumed to reach the others too. */
    private static final long RECEIVED_MILLIS = 3_000;

    /** An author that stays in the swarm for this long after a write has replicated the earlier ones. */
    private static final long OUTLIVED_MILLIS = 30_000;

    private final Gossip gossip;
    private final AgentContext local;
    private State setAside;

    Rescue(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.setAside = State.empty(local.state().limits());
    }

    /** Returns the entries that are set aside. A host saves them with the state. */
    State entries() {
        return setAside;
    }

    /** Removes entries that a quorum lacks from the state. Those that have expired, or soon will, are not kept. */
    void setAside(List<Entry> entries, long confirmed) {
        ExpiryIndex expiries = gossip.expiries();
        setAside = setAside.join(State.of(entries.stream()
                .filter(entry -> !expiries.isExpired(entry)
                        && !expiries.expiresWithOwner(entry)
                        && !ExpiryRecord.isSpent(entry, local.nowMillis()))
                .toList()));
        local.state(local.state().discard(entries.stream().map(Entry::key).toList(), confirmed));
    }

    /**
     * Puts back what the swarm cannot have seen, and reports the rest.
     *
     * @param sharedMillis until when this agent's writes reached other agents
     * @param continuedMillis until when the swarm has what those agents had
     * @param watchedMillis since when this agent would have seen the deletion of its writes. Whether or not the holders
     *     of the watermark took themselves for the whole swarm, they never had such a write if they lack it
     */
    void finish(long sharedMillis, long continuedMillis, long watchedMillis) {
        List<Entry> values = new ArrayList<>();
        List<Entry> unseen = new ArrayList<>();
        Map<Long, Long> replicated = replicatedByAuthors();
        setAside.trie().forEach(entry -> {
            Entry stored = local.state().get(entry.key());
            if (stored != null && !entry.supersedes(stored)) {
                return;
            }
            long seenMillis = entry.owner() == local.id()
                    ? Math.min(sharedMillis, watchedMillis)
                    : sharedMillis + RECEIVED_MILLIS;
            long unseenMillis =
                    Math.max(Math.min(seenMillis, continuedMillis), replicated.getOrDefault(entry.owner(), 0L));
            boolean replacesOlder = stored != null && entry.owner() == local.id();
            boolean isUnseen = (replacesOlder || Version.millis(entry.version()) >= unseenMillis)
                    && gossip.sync().isResponsibleFor(entry)
                    && gossip.extension().accepts(entry)
                    && !gossip.extension().isObsolete(entry);
            if (!entry.isTombstone()) {
                values.add(entry);
            }
            if (isUnseen
                    && (!entry.isTombstone() || entry.version() > local.state().watermark())) {
                unseen.add(entry);
            } else if (isUnseen && stored != null && !stored.isTombstone()) {
                // no agent accepts a tombstone below its watermark
                local.writeAcknowledged(Bytes.of(entry.keyBytes()), null, entry.scope());
            }
        });
        gossip.merger().putBack(unseen);
        int count = values.size();
        values.removeIf(entry -> entry.equals(local.state().get(entry.key())));
        if (count > 0) {
            local.observe(new CollectionEvent.Reconciled(count - values.size(), List.copyOf(values)));
        }
    }

    /**
     * Returns, for each author that kept writing during this agent's absence, the time of its last write that both the
     * agent and the swarm had. The history ends earlier if the agent was out of sync when it stopped.
     */
    private Map<Long, Long> replicatedByAuthors() {
        Map<Long, Long> common = new HashMap<>();
        Map<Long, Long> missed = new HashMap<>();
        local.state().forEach(Scope.SWARM, entry -> {
            boolean held = gossip.sync().isResponsibleFor(entry);
            if (!entry.isTombstone()
                    && (!held || entry.version() <= local.state().watermark())) {
                (held ? common : missed).merge(entry.owner(), Version.millis(entry.version()), Math::max);
            }
        });
        common.entrySet().removeIf(last -> missed.getOrDefault(last.getKey(), 0L) < last.getValue() + OUTLIVED_MILLIS);
        return common;
    }
}
