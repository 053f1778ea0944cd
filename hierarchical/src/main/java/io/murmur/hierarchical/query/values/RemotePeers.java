package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects agents of other groups, which can confirm a write. It starts with the nodes in this agent's view of the
 * tree, and asks them for the agents that they know. Each is asked once.
 */
final class RemotePeers {
    private static final int KNOWN_MAX = 512;
    /** The agents may move or fail, so the collection is discarded after this time. */
    private static final long LIFETIME_NANOS = 10_000_000_000L;

    private static final int REQUESTS_PER_CALL = 2;
    /** The nodes of other groups in a sample. The rest are the responder's peers. */
    private static final int NODES_IN_SAMPLE = 8;

    private final AgentContext local;
    private final LocalGroups groups;
    private final Map<Long, Peer> known = new LinkedHashMap<>();
    private final Set<Long> asked = new HashSet<>();

    /** The numbers of the requests that have no response yet, by agent. */
    private final Map<Long, Long> pending = new HashMap<>();

    private final long createdNanos;

    RemotePeers(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.createdNanos = local.nowNanos();
    }

    boolean hasExpired() {
        return local.nowNanos() - createdNanos > LIFETIME_NANOS;
    }

    /** Returns the known agents, and requests more if they are fewer than {@code wanted}. */
    List<Peer> get(int wanted) {
        if (known.size() < wanted) {
            List<Contact> nodes = nodes(groups.tree());
            nodes.forEach(this::add);
            known.values().forEach(peer -> nodes.add(new Contact(peer.id(), peer.address())));
            nodes.removeIf(node -> node.id() == local.id() || asked.contains(node.id()));
            for (int i = 0; i < REQUESTS_PER_CALL && !nodes.isEmpty(); i++) {
                Contact node = nodes.remove(local.random().nextInt(nodes.size()));
                long number = local.nonce();
                if (!asked.contains(node.id())
                        && local.send(node.address(), new ValueMessage.SampleRequest(number).wrap())) {
                    asked.add(node.id());
                    pending.put(node.id(), number);
                }
            }
        }
        return List.copyOf(known.values());
    }

    private void add(Contact agent) {
        if (known.size() < KNOWN_MAX && !local.roster().isLive(agent.id())) {
            known.putIfAbsent(agent.id(), new Peer(agent.id(), agent.address()));
        }
    }

    /** Handles a response. Returns false unless it is the first to a request. */
    boolean onSample(ValueMessage.Sample sample, long from) {
        boolean requested = pending.remove(from, sample.number());
        if (requested) {
            sample.agents().forEach(this::add);
        }
        return requested;
    }

    /** Returns random peers and nodes, for an agent that has asked. */
    static ValueMessage.Sample sample(long number, AgentContext local, KnownTree tree) {
        Set<Contact> sample = new LinkedHashSet<>();
        draw(local, nodes(tree), sample, NODES_IN_SAMPLE);
        draw(local, members(local), sample, ValueMessage.SAMPLE_MAX);
        return new ValueMessage.Sample(number, List.copyOf(sample));
    }

    /** Returns the live members of an agent's group. */
    static List<Contact> members(AgentContext local) {
        List<Contact> members = new ArrayList<>();
        local.roster().forEach(member -> {
            if (member.status().live()) {
                members.add(new Contact(member.id(), member.address()));
            }
        });
        return members;
    }

    static void draw(AgentContext local, List<Contact> from, Set<Contact> to, int size) {
        while (to.size() < size && !from.isEmpty()) {
            to.add(from.remove(local.random().nextInt(from.size())));
        }
    }

    /** Returns the nodes of the units above an agent, and of the groups in its lowest directory. */
    static List<Contact> nodes(KnownTree tree) {
        List<Contact> nodes = new ArrayList<>();
        for (Descriptor unit : tree.chain()) {
            if (unit.level() > 0) {
                nodes.addAll(unit.nodes());
            }
        }
        Directory directory = tree.directory(1);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            nodes.addAll(directory.at(i).nodes());
        }
        return nodes;
    }
}
