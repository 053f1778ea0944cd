package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.RateLimit;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches missing group descriptors. The unit's leader sends only fingerprints. The agent requests the descriptors from
 * other group leaders, and accepts those that match a fingerprint.
 */
final class DescriptorFetch {
    /**
     * Beyond their guaranteed number, responses about directories may use 1/{@value} of the send limit. After a mass
     * failure every node needs every descriptor, which could otherwise use all of it.
     */
    static final int SPARE_DIVISOR = 8;

    /** The number of responses per interval that are always allowed. */
    private static final int RESPONSES_MAX = 8;
    /** The agent queries other leaders only if it knows at least this many. */
    private static final int PEERS_MIN = 8;
    /** One in this many requests still goes to the unit's leader. */
    private static final int LEADER_EVERY = 4;

    private final AgentContext local;
    private final LocalGroups groups;
    private final RateLimit responses;
    /** The fingerprints in the leader's last index for which this agent has no descriptor. */
    private List<Long> awaited = List.of();
    /**
     * All fingerprints in that index. A partial index includes {@link TreeMessage.Index#UNKNOWN}, which matches no
     * descriptor, so {@link #withoutUnlisted} drops no group for it.
     */
    private List<Long> indexed = List.of();
    /** When an index last listed more groups than this agent knew. */
    private long incompleteNanos = Long.MIN_VALUE / 2;

    DescriptorFetch(AgentContext local, LocalGroups groups, HierarchySettings settings) {
        this.local = local;
        this.groups = groups;
        this.responses = new RateLimit(local, settings.intervalNanos(), RESPONSES_MAX);
    }

    /**
     * Requests descriptors.
     *
     * @param held the indexed descriptors that this agent has
     * @param lacking the fingerprints of the others
     * @param leader replies to the unit's leader
     */
    void request(TreeMessage.Index index, List<Descriptor> held, List<Long> lacking, Reply leader) {
        awaited = List.copyOf(lacking);
        indexed = index.fingerprints();
        Message.Extension request = TreeCodec.wrap(new TreeMessage.Lookup(index.level(), index.unit(), lacking));
        Contact peer = held.size() < PEERS_MIN || local.random().nextInt(LEADER_EVERY) == 0
                ? null
                : held.get(local.random().nextInt(held.size())).node(0);
        if (peer == null || peer.id() == local.id()) {
            leader.add(request);
        } else {
            local.send(peer.address(), request);
        }
    }

    void markIncomplete() {
        incompleteNanos = local.nowNanos();
    }

    boolean wasIncompleteWithin(long nanos) {
        return local.nowNanos() - incompleteNanos < nanos;
    }

    /** Sends the requested descriptors, up to the rate limit. */
    void respond(TreeMessage.Lookup lookup, Reply reply) {
        Directory directory = groups.tree().directory(lookup.level());
        if (directory == null || directory.unit() != lookup.unit()) {
            return;
        }
        List<Descriptor> wanted = new ArrayList<>();
        for (int i = 0; i < directory.size(); i++) {
            if (lookup.fingerprints().contains(directory.at(i).fingerprint())) {
                wanted.add(directory.at(i));
            }
        }
        for (int from = 0; from < wanted.size() && responses.tryAcquireWithin(SPARE_DIVISOR); ) {
            int count = TreeCodec.fitting(wanted, from);
            List<Descriptor> some = wanted.subList(from, from + count);
            reply.add(TreeCodec.wrap(new TreeMessage.Listing(lookup.level(), lookup.unit(), some)));
            from += count;
        }
    }

    /** Returns whether every descriptor matches a missing fingerprint. */
    boolean awaits(TreeMessage.Listing listing) {
        return listing.groups().stream().allMatch(group -> awaited.contains(group.fingerprint()));
    }

    /** Adds descriptors to their unit's directory. */
    void apply(TreeMessage.Listing listing, Directory known) {
        Directory directory = known;
        for (Descriptor group : listing.groups()) {
            Descriptor held = directory.find(group.group());
            if (held == null || group.isAfter(held)) {
                directory = directory.with(groups.intern(group));
            }
        }
        groups.tree(groups.tree().with(withoutUnlisted(directory)));
    }

    /**
     * Drops the groups that the last index does not list, once all that it lists have arrived. While groups keep
     * changing, every index has a missing descriptor, so waiting for the next one would never drop them.
     */
    private Directory withoutUnlisted(Directory directory) {
        List<Descriptor> listed = new ArrayList<>();
        for (int i = 0; directory.size() > indexed.size() && i < directory.size(); i++) {
            if (indexed.contains(directory.at(i).fingerprint())) {
                listed.add(directory.at(i));
            }
        }
        return listed.isEmpty() || listed.size() < indexed.size()
                ? directory
                : Directory.of(directory.unit(), directory.level(), listed).withAbsent(directory.absent());
    }
}
