package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.LostGroups;
import io.murmur.hierarchical.tree.group.RateLimit;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A leader's side of directory synchronisation. Writes the group's descriptor, maintains a unit's directory from the
 * reports of its groups, and responds to each report with what the member lacks.
 */
public final class LeaderDirectory {
    /** The number of members per interval that can always be sent indexes. */
    private static final int INDEXES_MAX = 6;

    /** A descriptor lists non-voters only until it has this many nodes, which other trees need to confirm the group. */
    private static final int NODES_MIN = 3;

    private final AgentContext local;
    private final LocalGroups groups;
    private final HierarchySettings settings;
    private final DirectorySync directories;
    private final RateLimit chains;
    private final RateLimit indexes;

    /** The version of the lost groups, and when this leader first saw it. */
    private long lossesVersion;

    private long lossesNanos;

    LeaderDirectory(AgentContext local, LocalGroups groups, HierarchySettings settings, DirectorySync directories) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
        this.directories = directories;
        this.chains = new RateLimit(local, settings.intervalNanos(), HierarchySettings.UPDATES_PER_INTERVAL);
        this.indexes = new RateLimit(local, settings.intervalNanos(), INDEXES_MAX);
    }

    /**
     * Rewrites the descriptor of a group that this agent leads, if it has changed. For a unit, also lists the child
     * group that this agent leads.
     */
    public void describe(LocalGroup membership, Summaries summaries) {
        List<Contact> nodes = nodes(membership);
        Descriptor known = groups.tree().unit(membership.level());
        long term = membership.election().term();
        Zone zone = zone(membership.level(), known);
        boolean same = known != null
                && known.group() == membership.group()
                && known.term() == term
                && known.isEphemeral() == local.isEphemeral()
                && known.nodes().equals(nodes)
                && known.zone().equals(zone);
        if (!same) {
            int number = known != null && known.group() == membership.group() && known.term() == term
                    ? known.number() + 1
                    : 1;
            Descriptor next = new Descriptor(membership.group(), membership.level(), term, number, nodes, zone);
            groups.tree(groups.tree().with(local.isEphemeral() ? next.asEphemeral() : next));
        }
        if (membership.level() > 0) {
            Directory directory = groups.tree().directory(membership.level());
            if (directory == null || directory.unit() != membership.group()) {
                groups.tree(groups.tree().with(Directory.empty(membership.group(), membership.level())));
            }
            markPartial(membership);
            Descriptor below = groups.tree().unit(membership.level() - 1);
            LocalGroup led = groups.at(membership.level() - 1);
            if (below != null) {
                list(membership.level(), below, led == null ? 0 : led.replaced(), summaries);
            }
        }
    }

    /**
     * Marks the directory as partial while this leader rebuilds it. Copies of the directory carry the mark, so that
     * other members and the next leader do not call their answers complete.
     */
    private void markPartial(LocalGroup membership) {
        Directory directory = groups.tree().directory(membership.level());
        if (directory != null && directory.isPartial() != membership.isRebuilding()) {
            groups.tree(groups.tree().with(directory.withPartial(membership.isRebuilding())));
        }
    }

    /**
     * Puts the elected leader first in a descriptor of an earlier term. A retired member does not report, so it receives
     * no descriptors, yet its successor asks it for the unit's leader. The leader's own descriptor supersedes this one.
     */
    void nameLeader(LocalGroup membership) {
        Descriptor known = groups.tree().unit(membership.level());
        Contact leader = membership.leads() ? groups.self() : membership.leader();
        long term = membership.election().term();
        if (known == null || leader == null || known.group() != membership.group() || known.term() >= term) {
            return;
        }
        List<Contact> nodes = Stream.concat(
                        Stream.of(leader),
                        known.nodes().stream().filter(node -> node.id() != leader.id() && node.id() != local.id()))
                .limit(Descriptor.NODES_MAX)
                .toList();
        groups.tree(groups.tree().with(new Descriptor(known.group(), known.level(), term, 0, nodes, known.zone())));
    }

    /** Returns the most common zone among the members. */
    private Zone zone(int level, @Nullable Descriptor known) {
        List<Zone> zones = new ArrayList<>();
        Directory directory = groups.tree().directory(level);
        if (level == 0) {
            local.roster().forEach(member -> zones.add(member.zone()));
        }
        for (int i = 0; directory != null && i < directory.size(); i++) {
            zones.add(directory.at(i).zone());
        }
        return mostFrequent(zones, known == null ? Zone.NONE : known.zone());
    }

    /** Returns the most frequent zone. Ties go to the previous zone, then to the lowest label. */
    private static Zone mostFrequent(List<Zone> zones, Zone before) {
        if (2 * Collections.frequency(zones, before) >= zones.size()) {
            return before;
        }
        Map<Zone, Integer> counts = new TreeMap<>();
        zones.forEach(zone -> counts.merge(zone, 1, Integer::sum));
        Zone most = before;
        for (Map.Entry<Zone, Integer> each : counts.entrySet()) {
            if (each.getValue() > counts.getOrDefault(most, 0)) {
                most = each.getKey();
            }
        }
        return most;
    }

    /**
     * Chooses the group's nodes: the leader, then the previous nodes, the deputies and other members, up to the limit.
     */
    private List<Contact> nodes(LocalGroup membership) {
        int max = membership.level() == 0
                ? settings.spread().copies()
                : settings.spread().starters();
        List<Contact> nodes = new ArrayList<>(List.of(groups.self()));
        Descriptor known = groups.tree().unit(membership.level());
        Ids members = groups.members(membership.level());
        for (int i = 0; known != null && i < known.nodes().size(); i++) {
            if (members.contains(known.nodes().get(i).id())) {
                add(nodes, membership.level(), Ids.of(known.nodes().get(i).id()), max);
            }
        }
        Ids deputies = membership.election().deputies();
        for (int i = 0; i < deputies.size(); i++) {
            if (members.contains(deputies.at(i))) { // a deputy may have left, or only hold a seat
                add(nodes, membership.level(), Ids.of(deputies.at(i)), max);
            }
        }
        add(nodes, membership.level(), members, max);
        LongStream previous =
                known == null ? LongStream.empty() : known.nodes().stream().mapToLong(Contact::id);
        if (nodes.size() < NODES_MIN) {
            LongStream.concat(previous.filter(membership::isNonVoter), membership.nonVoters())
                    .forEach(id -> add(nodes, membership.level(), Ids.of(id), Math.min(max, NODES_MIN)));
        }
        return nodes;
    }

    private void add(List<Contact> nodes, int level, Ids ids, int max) {
        for (int i = 0; i < ids.size() && nodes.size() < max; i++) {
            long id = ids.at(i);
            Address address = groups.addressOf(level, id);
            if (address != null && nodes.stream().noneMatch(node -> node.id() == id)) {
                nodes.add(new Contact(id, address));
            }
        }
    }

    /**
     * Lists a group in the directory of a unit that this agent leads.
     *
     * @param replaced the dissolved group that this one succeeds, or 0
     */
    void list(int level, Descriptor group, long replaced, Summaries summaries) {
        Directory directory = groups.tree().directory(level);
        if (directory == null) {
            return;
        }
        Descriptor held = directory.find(group.group());
        // The descriptor of a confirmed new leader wins whatever its term. The listed leader could otherwise stay
        // listed by claiming a high term.
        boolean replaces = held != null && local.host().provesSenders() && !Objects.equals(held.node(0), group.node(0));
        if (held == null || group.isAfter(held) || replaces) {
            groups.tree(groups.tree().with(directory.with(groups.intern(group))));
            local.observe(new TreeEvent.Listed(level, group.group(), held == null));
        }
        // A group names its predecessor for good. If that restarts and elects a leader, both must stay listed.
        if (replaced != 0 && (held == null || !summaries.isReporting(level, replaced))) {
            remove(level, replaced);
        }
    }

    /** Returns whether the lost groups changed so recently that members must report, to be sent the records. */
    boolean hasNewLosses() {
        LostGroups losses = groups.losses();
        if (losses != null && losses.version() != lossesVersion) {
            lossesVersion = losses.version();
            lossesNanos = local.nowNanos();
        }
        return losses != null
                && local.nowNanos() - lossesNanos < settings.formation().vanishedNanos();
    }

    /** Removes a dissolved group. */
    public void remove(int level, long group) {
        Directory directory = groups.tree().directory(level);
        if (directory != null) {
            groups.tree(groups.tree().with(directory.without(group)));
        }
    }

    /** Marks a group that has stopped reporting as missing. */
    public void markMissing(int level, long group) {
        Directory directory = groups.tree().directory(level);
        Descriptor listed = directory == null ? null : directory.find(group);
        if (directory != null && listed != null) {
            groups.absences().losses().record(new Loss(group, Loss.State.SILENT, local.wallMillis(), listed.node(0)));
            groups.tree(groups.tree().with(directory.missing(new MissingGroup(group, local.wallMillis()))));
        }
    }

    /** Forgets groups that have been missing for too long. */
    public void forgetMissing(int level) {
        Directory directory = groups.tree().directory(level);
        long beforeMillis = local.wallMillis() - settings.formation().forgetMillis();
        if (directory != null
                && directory.absent().stream().anyMatch(missing -> missing.sinceMillis() < beforeMillis)) {
            List<MissingGroup> waited = directory.absent().stream()
                    .filter(missing -> missing.sinceMillis() >= beforeMillis)
                    .toList();
            groups.tree(groups.tree().with(directory.withAbsent(waited)));
        }
    }

    /**
     * Responds to a report with what the member lacks. Responses are rate-limited; a member that gets none reports
     * again.
     */
    void respond(LocalGroup membership, TreeMessage.Report report, long member, int reach, boolean whole, Reply reply) {
        markPartial(membership);
        if (report.chain() != groups.tree().chainDigest(membership.level(), reach, whole)) {
            if (chains.tryAcquireWithin(2)) {
                directories.above(membership.level(), reach, whole).forEach(reply::add);
            }
        }
        if (report.directories() != groups.tree().replicatedDigest(membership.level(), member)) {
            if (indexes.tryAcquireWithin(DescriptorFetch.SPARE_DIVISOR)) {
                sendIndexes(membership.level(), member, reply);
            }
        }
    }

    /** Sends a member the index of each directory of which it keeps a copy. */
    private void sendIndexes(int from, long member, Reply reply) {
        for (int level = Math.max(1, from); level <= groups.tree().replicatedLevel(from, member); level++) {
            Directory directory = groups.tree().directory(level);
            if (directory != null) {
                reply.add(TreeCodec.wrap(new TreeMessage.Index(level, directory.unit(), fingerprints(directory))));
                if (!directory.absent().isEmpty()) {
                    reply.add(TreeCodec.wrap(new TreeMessage.Absent(level, directory.unit(), directory.absent())));
                }
            }
        }
    }

    private static List<Long> fingerprints(Directory directory) {
        List<Long> fingerprints = new ArrayList<>();
        if (directory.isPartial()) {
            fingerprints.add(TreeMessage.Index.UNKNOWN);
        }
        for (int i = 0; i < directory.size() && fingerprints.size() < TreeMessage.INDEX_MAX; i++) {
            fingerprints.add(directory.at(i).fingerprint());
        }
        return fingerprints;
    }
}
