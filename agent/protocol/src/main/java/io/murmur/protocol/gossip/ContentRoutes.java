package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides where an agent in a tree gets a swarm-scoped large value.
 *
 * <p>The members of a group form a distribution tree per value. Its root is the owner, or else the group's gateway,
 * which asks its <i>upstream</i> agent: the one that passed the entry on. That agent asks its own upstream agent, and
 * so on to the owner. Every request goes towards a root, or to an agent that had the entry earlier, so agents do not
 * wait for each other in a cycle. No agent serves more than it passed the entry to, plus {@value #CHILDREN} members.
 */
final class ContentRoutes {
    private static final int CHILDREN = 4;
    /** The steps of a route within the distribution tree: the parent, then the root. */
    private static final int STEPS_IN_GROUP = 2;
    /** The steps of the search that follows, which repeats. */
    private static final int STEPS_OF_SEARCH = 4;

    private static final int PURGE_MIN = 64;

    private final AgentContext local;
    private final TreeLinks links;
    /** The values that this agent lacks. There are at most about twice as many as entries that refer to them. */
    private final Map<Hash, Trail> trails = new LinkedHashMap<>();
    /** The values that wait for an eager fetch. */
    private final SequencedSet<Hash> backlog = new LinkedHashSet<>();

    private int purgeAt = PURGE_MIN;

    /** How the entry of a missing value arrived. */
    static final class Trail {
        final Entry entry;
        /** Null if the entry was restored from disk. */
        final @Nullable Address upstream;
        /** When a fetch last failed. */
        long failedNanos = Long.MIN_VALUE / 2;

        Trail(Entry entry, @Nullable Address upstream) {
            this.entry = entry;
            this.upstream = upstream;
        }
    }

    ContentRoutes(AgentContext local, TreeLinks links) {
        this.local = local;
        this.links = links;
    }

    /** Records an entry whose value this agent lacks. */
    void add(Entry entry, @Nullable Address upstream) {
        if (trails.size() >= purgeAt) {
            trails.values().removeIf(trail -> !isCurrent(trail));
            backlog.retainAll(trails.keySet());
            purgeAt = Math.max(PURGE_MIN, 2 * trails.size());
        }
        trails.put(entry.reference(), new Trail(entry, upstream));
    }

    /** Returns the trail of a value that this agent lacks and that a stored entry refers to, or null. */
    @Nullable
    Trail find(Hash content) {
        Trail trail = trails.get(content);
        return trail != null && isCurrent(trail) ? trail : null;
    }

    private boolean isCurrent(Trail trail) {
        return trail.entry.equals(local.state().get(trail.entry.key()))
                && local.content(trail.entry.reference()) == null;
    }

    void enqueue(Hash content) {
        backlog.add(content);
    }

    /** Removes and returns the next entry whose value waits for an eager fetch, or null. */
    @Nullable
    Entry dequeue() {
        while (!backlog.isEmpty()) {
            Trail trail = find(backlog.removeFirst());
            if (trail != null) {
                return trail.entry;
            }
        }
        return null;
    }

    /** Advances a fetch by one step. Returns its source, or null if there is no agent for this step. */
    @Nullable
    Source next(ContentFetch fetch) {
        int step = fetch.step++;
        int search = step - STEPS_IN_GROUP;
        fetch.upstream = search >= 0 && search % STEPS_OF_SEARCH == 0;
        if (search < 0) {
            Member ancestor = step == 0 ? parent(fetch) : root(fetch);
            return ancestor == null || ancestor.id() == local.id() ? null : new Source(ancestor.address(), Scope.GROUP);
        }
        return switch (search % STEPS_OF_SEARCH) {
            case 0 -> upstream(fetch.content);
            case 1 -> {
                Member peer = local.randomPeer();
                yield source(peer == null ? null : peer.address());
            }
            default -> source(links.otherGateway(fetch.content, search / 2 + search % 2));
        };
    }

    /** Returns the agent that passed a value's entry on, or null if it is unknown. */
    @Nullable
    Source upstream(Hash content) {
        Trail trail = trails.get(content);
        return source(trail == null ? null : trail.upstream);
    }

    /** Returns the owner's address, or null while it is being located and if it cannot be. */
    @Nullable
    Source owner(ContentFetch fetch) {
        Member member = live(fetch.owner);
        return source(member == null ? links.locate(fetch.owner) : member.address());
    }

    boolean isLocating(ContentFetch fetch) {
        return links.isLocating(fetch.owner);
    }

    private static @Nullable Source source(@Nullable Address address) {
        return address == null ? null : new Source(address, Scope.SWARM);
    }

    /** Returns whether this agent is the root of its group's distribution tree. */
    boolean isRoot(ContentFetch fetch) {
        Member root = root(fetch);
        return root != null && root.id() == local.id();
    }

    private @Nullable Member root(ContentFetch fetch) {
        Member owner = live(fetch.owner);
        return owner == null ? live(links.gateway(fetch.content)) : owner;
    }

    /** Returns the nearest live ancestor. The tree is a heap over the roster's slots, rotated to start at the root. */
    private @Nullable Member parent(ContentFetch fetch) {
        Member root = root(fetch);
        if (root == null) {
            return null;
        }
        Roster roster = local.roster();
        int first = roster.slotOf(root.id());
        int position = Math.floorMod(roster.slotOf(local.id()) - first, roster.slots());
        while (position > 0) {
            position = (position - 1) / CHILDREN;
            Member ancestor = roster.at((first + position) % roster.slots());
            if (ancestor != null && ancestor.status().live()) {
                return ancestor;
            }
        }
        return null;
    }

    private @Nullable Member live(long id) {
        Member member = local.roster().find(id);
        return member != null && member.status().live() ? member : null;
    }
}
