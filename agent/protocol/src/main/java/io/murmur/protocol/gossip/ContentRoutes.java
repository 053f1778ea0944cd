package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Purpose;
import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.TreeLinks.Search;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Scope;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides where an agent gets a large value. Within a group, it asks the owner and other members in turn.
 *
 * <p>For a swarm-scoped value in a tree, the members of a group form a distribution tree. Its root is the owner, or
 * else the group's gateway, which asks its <i>upstream</i> agent: the one that passed the entry on. That agent asks its
 * own upstream agent, and so on to the owner. Every request goes towards a root, or to an agent that had the entry
 * earlier, so agents do not wait for each other in a cycle. No agent serves more than it passed the entry to, plus
 * {@value #CHILDREN} members. A value thus enters each group about once, whatever the size of the swarm.
 */
final class ContentRoutes {
    /** The maximum number of failovers without progress. */
    static final int FAILOVERS_MAX = 12;

    private static final int CHILDREN = 4;
    /** The steps of a route within the distribution tree: the parent, then the root. */
    private static final int STEPS_IN_GROUP = 2;
    /** The steps of the search that follows, which repeats. */
    private static final int STEPS_OF_SEARCH = 4;

    private final AgentContext local;
    private final TreeLinks links;
    private final ContentIndex index;

    ContentRoutes(AgentContext local, TreeLinks links, ContentIndex index) {
        this.local = local;
        this.links = links;
        this.index = index;
    }

    /** Gives a new fetch its source. Returns false if there is none. */
    boolean useFirst(ContentFetch fetch) {
        if (use(fetch, holder(fetch))) {
            return true;
        }
        if (!fetch.routed) {
            return use(fetch, likelyMember(fetch));
        }
        if (fetch.purpose == Purpose.RELAY) {
            return useUpstream(fetch);
        }
        return fetch.content.equals(PublicKeyContent.of(fetch.owner))
                ? useSearch(fetch, new Search.Agent(fetch.owner))
                : useNextInTree(fetch);
    }

    /**
     * Gives a fetch whose source has failed another one. Returns false if it must give up. An agent that hands the value
     * over gets every second turn: it may have the only copy, but it may also lie.
     */
    boolean useNext(ContentFetch fetch) {
        Source holder = holder(fetch);
        if ((holder == null || holder.equals(fetch.source)) && useOther(fetch)) {
            return true;
        }
        fetch.upstream = false;
        return fetch.failovers++ < FAILOVERS_MAX && use(fetch, holder);
    }

    private boolean useOther(ContentFetch fetch) {
        if (fetch.routed) {
            return fetch.purpose != Purpose.RELAY && useNextInTree(fetch);
        }
        // A single member may have a value that is fetched on demand, so its reader asks them all.
        int max = FAILOVERS_MAX + (fetch.onDemand && fetch.purpose == Purpose.READ ? 2 * local.peers() : 0);
        return fetch.failovers < max
                && ((fetch.failovers++ % 2 == 0 && use(fetch, otherMember(fetch))) || use(fetch, likelyMember(fetch)));
    }

    private boolean use(ContentFetch fetch, @Nullable Source source) {
        if (source != null) {
            fetch.use(source, local.nowNanos());
        }
        return source != null;
    }

    /** Returns the agent that is handing a value over to this one, or null. */
    @Nullable
    Source holder(ContentFetch fetch) {
        Reference reference = index.find(fetch.content);
        return reference == null ? null : reference.holder;
    }

    private @Nullable Source likelyMember(ContentFetch fetch) {
        if (fetch.supplier != null) {
            return fetch.supplier;
        }
        Member owner = fetch.owner == local.id() ? null : live(fetch.owner);
        return owner == null ? otherMember(fetch) : new Source(owner.address(), Scope.GROUP);
    }

    /** Returns a random member or, for a value that few have, the next of those that it would be handed over to. */
    private @Nullable Source otherMember(ContentFetch fetch) {
        Member member = fetch.onDemand ? Holders.next(local, fetch.content, fetch.lastAsked) : local.randomPeer();
        fetch.lastAsked = member == null ? 0 : member.id();
        return member == null ? null : new Source(member.address(), Scope.GROUP);
    }

    // --- in a tree -------------------------------------------------------------------------------------------------

    boolean useUpstream(ContentFetch fetch) {
        fetch.upstream = use(fetch, upstream(fetch.content));
        return fetch.upstream;
    }

    private boolean useNextInTree(ContentFetch fetch) {
        while (fetch.failovers++ <= FAILOVERS_MAX) {
            if (use(fetch, nextOnRoute(fetch))) {
                return true;
            }
        }
        // A search involves every group, so only a reader starts one.
        if (fetch.purpose != Purpose.READ) {
            return false;
        }
        if (fetch.search == null && fetch.owner != local.id() && useSearch(fetch, new Search.Agent(fetch.owner))) {
            return true;
        }
        // Groups without room store no eager value either, so its last holder may be anywhere.
        return !(fetch.search instanceof Search.Holder) && useSearch(fetch, new Search.Holder(fetch.content));
    }

    private boolean useSearch(ContentFetch fetch, Search search) {
        fetch.search = search;
        fetch.upstream = false;
        fetch.failovers = FAILOVERS_MAX + 1;
        return useLocated(fetch);
    }

    /** Uses the agent that the fetch's search has found. Returns false if the search has ended without one. */
    boolean useLocated(ContentFetch fetch) {
        Search search = Objects.requireNonNull(fetch.search);
        Member member = search instanceof Search.Agent(long id) ? live(id) : null;
        fetch.use(source(member == null ? links.locate(search) : member.address()), local.nowNanos());
        return fetch.source != null || links.isLocating(search);
    }

    /** Advances a fetch by one step. Returns its source, or null if there is no agent for this step. */
    private @Nullable Source nextOnRoute(ContentFetch fetch) {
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
            default ->
                isRetry(fetch) && search % 2 == 1
                        ? remotePeer()
                        : source(links.otherGateway(fetch.content, search / 2 + search % 2));
        };
    }

    private boolean isRetry(ContentFetch fetch) {
        Reference reference = index.find(fetch.content);
        return reference != null && reference.failures > 0;
    }

    /** The gateways are the same in every attempt, and may all lack room for the value. */
    private @Nullable Source remotePeer() {
        List<TreeLinks.Peer> peers = links.remotePeers(1);
        return peers.isEmpty()
                ? null
                : source(peers.get(local.random().nextInt(peers.size())).address());
    }

    /** Returns the agent that passed a value's entry on, or null if it is unknown. */
    private @Nullable Source upstream(Hash content) {
        Reference reference = index.find(content);
        return source(reference == null ? null : reference.upstream);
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
