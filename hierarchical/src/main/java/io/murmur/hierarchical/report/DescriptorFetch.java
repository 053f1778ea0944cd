package io.murmur.hierarchical.report;

import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.RateLimit;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches missing group descriptors. The leader sends only fingerprints. The agent asks other listed leaders for the
 * rest, and accepts what matches a fingerprint.
 */
final class DescriptorFetch {
    /** Answers that are sent in one interval. */
    private static final int ANSWERS_MAX = 8;
    /** The agent asks other leaders only if it knows at least this many. */
    private static final int FELLOWS_MIN = 8;
    /** One question of this many goes to the unit's leader all the same. */
    private static final int LEADER_TURN = 4;

    private final AgentContext local;
    private final LocalGroups groups;
    private final RateLimit answers;
    /** Fingerprints that the leader listed when it was last heard, and that this agent lacked. */
    private List<Long> awaited = List.of();

    DescriptorFetch(AgentContext local, LocalGroups groups, HierarchySettings settings) {
        this.local = local;
        this.groups = groups;
        this.answers = new RateLimit(local, settings.intervalNanos(), ANSWERS_MAX);
    }

    /**
     * Asks for descriptors.
     *
     * @param held the listed descriptors that this agent has
     * @param lacking the fingerprints of the others
     * @param leader reaches the unit's leader
     */
    void seek(TreeMessage.Index index, List<Descriptor> held, List<Long> lacking, Reply leader) {
        awaited = List.copyOf(lacking);
        Message.Extension question =
                TreeCodec.wrap(new TreeMessage.Lookup(index.level(), index.unit(), lacking));
        Contact fellow = held.size() < FELLOWS_MIN || local.random().nextInt(LEADER_TURN) == 0
                ? null
                : held.get(local.random().nextInt(held.size())).node(0);
        if (fellow == null || fellow.id() == local.id()) {
            leader.say(question);
        } else {
            local.send(fellow.address(), question);
        }
    }

    /** Sends the descriptors that are asked for, as many as one interval allows. */
    void answer(TreeMessage.Lookup lookup, Reply reply) {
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
        for (int from = 0; from < wanted.size() && answers.take(); ) {
            int count = TreeCodec.fitting(wanted, from);
            List<Descriptor> some = wanted.subList(from, from + count);
            reply.say(TreeCodec.wrap(new TreeMessage.Listing(lookup.level(), lookup.unit(), some)));
            from += count;
        }
    }

    /** Returns whether the leader lists all of these descriptors. */
    boolean awaits(TreeMessage.Listing listing) {
        return listing.groups().stream().allMatch(group -> awaited.contains(group.fingerprint()));
    }

    /** Adds descriptors to the directory of their unit. */
    void take(TreeMessage.Listing listing, Directory known) {
        Directory directory = known;
        for (Descriptor group : listing.groups()) {
            Descriptor held = directory.find(group.group());
            if (held == null || group.isAfter(held)) {
                directory = directory.with(groups.shared(group));
            }
        }
        groups.tree(groups.tree().with(directory));
    }
}
