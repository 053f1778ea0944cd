package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a uniform sample of a tree's agents. One node of each group, its sampler, descends the tree on behalf of all
 * members, which copy from its pool. Each child of a unit is followed with the same probability, so all agents are
 * equally likely, and nobody needs to know the size of a subtree.
 */
final class PeerSampler {
    private static final long SECOND = 1_000_000_000L;
    /**
     * How long an agent stays in a pool. A dead one can be drawn for twice as long, because members copy the sampler's.
     */
    private static final long LIFETIME_NANOS = 15 * SECOND;

    private static final int POOL_MAX = 1_024;
    private static final int PENDING_MAX = 64;
    /** How many children of a full group, unit of level 1, and higher unit are followed. */
    private static final List<Integer> FOLLOWED = List.of(ValueMessage.SAMPLE_MAX, 16, 2);

    // RemotePeers uses the same messages, so a request's number has a mark, a level and a nonce.
    private static final long REQUEST = 0x9EE25AL;
    private static final long RESPONSE = 0x9EE25BL;
    private static final int MARK_SHIFT = 40;
    private static final int LEVEL_SHIFT = 32;
    /** The level that asks for the receiver's pool. */
    private static final int POOL = 0xFF;

    private final AgentContext local;
    private final LocalGroups groups;
    /** The oldest is first. */
    private final List<Sampled> pool = new ArrayList<>();
    /** The agents that owe a response, by its number. */
    private final SequencedMap<Long, Long> pending = new LinkedHashMap<>();

    private long neededUntilNanos;
    private long refreshedNanos;
    private int drawn;

    private record Sampled(Contact agent, long nanos) {}

    PeerSampler(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.refreshedNanos = local.nowNanos() - LIFETIME_NANOS;
    }

    static boolean isMarked(long number) {
        return number >>> MARK_SHIFT == REQUEST;
    }

    static boolean asksForPool(long number) {
        return level(number) == POOL;
    }

    private static int level(long number) {
        return (int) (number >>> LEVEL_SHIFT) & POOL;
    }

    /** Turns the number of a request into that of its response, and back. */
    private static long flip(long number) {
        return number ^ (REQUEST ^ RESPONSE) << MARK_SHIFT;
    }

    /** Returns a random other agent, or null. The sample is then kept fresh for ten minutes. */
    @Nullable
    Contact draw() {
        neededUntilNanos = local.nowNanos() + 600 * SECOND;
        drawn++;
        expire();
        int first = pool.isEmpty() ? 0 : local.random().nextInt(pool.size());
        for (int i = 0; i < pool.size(); i++) {
            Contact agent = pool.get((first + i) % pool.size()).agent();
            if (agent.id() != local.id()) {
                return agent;
            }
        }
        return null;
    }

    /** Responds to a member with part of the pool. */
    ValueMessage.Sample share(long number) {
        neededUntilNanos = Math.max(neededUntilNanos, local.nowNanos() + LIFETIME_NANOS);
        drawn += ValueMessage.SAMPLE_MAX;
        refreshIfDue();
        List<Contact> agents = new ArrayList<>();
        while (agents.size() < ValueMessage.SAMPLE_MAX && !pool.isEmpty()) {
            agents.add(pool.get(local.random().nextInt(pool.size())).agent());
        }
        return new ValueMessage.Sample(flip(number), agents);
    }

    /** Runs once per report interval. Returns false once nobody needs the sample. */
    boolean tick() {
        refreshIfDue();
        return local.nowNanos() < neededUntilNanos;
    }

    private void expire() {
        while (!pool.isEmpty() && local.nowNanos() - pool.getFirst().nanos() > LIFETIME_NANOS) {
            pool.removeFirst();
        }
    }

    /** Refreshes sooner if the sample is much used, but at a bounded rate: beyond that, agents are drawn repeatedly. */
    private void refreshIfDue() {
        expire();
        Contact sampler = sampler();
        long wait = pool.isEmpty() ? SECOND / 2 : drawn >= pool.size() / 2 ? 2 * SECOND : 5 * SECOND;
        if (sampler == null || local.nowNanos() - refreshedNanos < wait) {
            return;
        }
        refreshedNanos = local.nowNanos();
        drawn = 0;
        int top = groups.tree().top();
        if (sampler.id() != local.id()) {
            request(sampler, POOL);
        } else if (top <= 1 || groups.tree().directory(top) != null) {
            request(sampler, top);
        } else {
            follower(local, groups.tree().chain().get(top - 1)).ifPresent(node -> request(node, top));
        }
    }

    /** Returns the group's last node: it has its unit's directory, and is not the leader unless it is alone. */
    private @Nullable Contact sampler() {
        Descriptor group = groups.tree().unit(0);
        return group == null || group.nodes().isEmpty() ? null : group.nodes().getLast();
    }

    private void request(Contact node, int level) {
        long number = REQUEST << MARK_SHIFT | (long) level << LEVEL_SHIFT | local.nonce() >>> LEVEL_SHIFT;
        if (node.id() == local.id()) {
            follow(level, children(local, groups, level));
        } else if (local.send(node.address(), new ValueMessage.SampleRequest(number).wrap(), Scope.SWARM)) {
            pending.put(number, node.id());
            if (pending.size() > PENDING_MAX) {
                pending.pollFirstEntry();
            }
        }
    }

    /** Handles a response. Returns false unless it is the first to a request. */
    boolean onSample(ValueMessage.Sample sample, long from) {
        List<Contact> agents = sample.agents();
        if (pending.remove(flip(sample.number()), from)) {
            follow(level(sample.number()), agents);
            return true;
        }
        return false;
    }

    private void follow(int level, List<Contact> children) {
        if (level != 0 && level != POOL) {
            children.forEach(node -> request(node, level - 1));
            return;
        }
        children.forEach(agent -> pool.add(new Sampled(agent, local.nowNanos())));
        int excess = pool.size() - (level == POOL ? ValueMessage.SAMPLE_MAX : POOL_MAX);
        pool.subList(0, Math.max(0, excess)).clear();
    }

    /** Responds to one step of a descent, which needs no state. */
    static ValueMessage.Sample step(long number, AgentContext local, LocalGroups groups) {
        return new ValueMessage.Sample(flip(number), children(local, groups, level(number)));
    }

    /**
     * Returns random live members of this agent's group or, above level 0, one node each of random children of its
     * unit. Their number is proportional to the size of the group or unit, except at the top, which has no rival.
     */
    private static List<Contact> children(AgentContext local, LocalGroups groups, int level) {
        List<Contact> all = new ArrayList<>();
        if (level == 0) {
            all.addAll(RemotePeers.members(local));
        }
        Directory directory = groups.tree().directory(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            follower(local, directory.at(i)).ifPresent(all::add);
        }
        int followed = FOLLOWED.get(Math.min(level, FOLLOWED.size() - 1));
        double share = (double) all.size() / groups.settings().formation().groupMax();
        int count = level == groups.tree().top()
                ? followed
                : (int) (share * followed + local.random().nextDouble());
        Set<Contact> picked = new LinkedHashSet<>();
        RemotePeers.draw(local, all, picked, Math.min(count, ValueMessage.SAMPLE_MAX));
        return List.copyOf(picked);
    }

    /**
     * Returns a random node of a group or unit, and its leader only if there is no other. The descents of all groups
     * would otherwise add to the leaders' load.
     */
    private static Optional<Contact> follower(AgentContext local, Descriptor unit) {
        List<Contact> nodes = unit.nodes();
        return nodes.size() <= 1
                ? nodes.stream().findFirst()
                : Optional.of(nodes.get(1 + local.random().nextInt(nodes.size() - 1)));
    }
}
