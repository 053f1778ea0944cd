package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Synchronises an agent's view of the units above it. A unit's leader maintains the unit's directory, which is
 * replicated to the leaders of its groups and to their deputies, level by level down the tree. Each agent learns only
 * what it lacks, from the leader that it reports to.
 */
public final class DirectorySync {
    private final AgentContext local;
    private final LocalGroups groups;
    private final HierarchySettings settings;
    /** Null until this agent needs to request or serve descriptors. */
    private @Nullable DescriptorFetch fetch;
    /** Null until this agent leads a group or receives a report. */
    private @Nullable LeaderDirectory leaderDirectory;

    public DirectorySync(AgentContext local, LocalGroups groups, HierarchySettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
    }

    /** Returns the messages that describe this agent's chain from a level upwards, one per level. */
    public List<Message.Extension> above(int from, int reach, boolean whole) {
        KnownTree tree = groups.tree();
        // A group that may have units above it states a height of 1. A member that has never known the top would
        // otherwise take the group for the whole swarm.
        int height = groups.mayBeDetached() ? 1 : tree.top();
        List<Message.Extension> above = new ArrayList<>();
        for (int level = from; level <= tree.top(); level++) {
            Descriptor unit = tree.unit(level);
            if (unit != null) {
                TreeMessage update = new TreeMessage.Above(height, reach, whole, unit);
                above.add(TreeCodec.wrap(update));
            }
        }
        return above;
    }

    /**
     * Returns whether the sender is authoritative for a level, and emits a rejection if not. It must lead one of this
     * agent's groups up to that level. While no leader is known there, any member or node qualifies.
     */
    private boolean checkAuthority(long from, int level) {
        if (isAuthoritative(from, level)) {
            return true;
        }
        local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.NOT_THE_LEADER));
        return false;
    }

    /** Returns whether another agent leads one of this agent's groups up to a level. */
    private boolean follows(long agent, int level) {
        for (int at = 0; at <= groups.highest() && at <= level; at++) {
            LocalGroup membership = groups.at(at);
            if (membership != null && membership.election().leader() == agent && agent != local.id()) {
                return true;
            }
        }
        return false;
    }

    private boolean isAuthoritative(long from, int level) {
        if (follows(from, level)) {
            return true;
        }
        Descriptor unit = groups.tree().unit(level);
        boolean peer = local.roster().find(from) != null || (unit != null && unit.numberOf(from) >= 0);
        return peer && !knowsLeader(level) && isExpected(from, level);
    }

    /**
     * If senders are proven, an update must be solicited until the group has been leaderless for long. A member could
     * otherwise name itself as a unit's leader during any election, and order a merge.
     */
    private boolean isExpected(long from, int level) {
        LocalGroup membership = groups.at(Math.min(level, Math.max(0, groups.highest())));
        return !local.host().provesSenders()
                || from == groups.reportedTo()
                || (membership != null
                        && membership.leaderlessNanos() > settings.formation().vanishedNanos());
    }

    private boolean knowsLeader(int level) {
        LocalGroup membership = groups.at(Math.min(level, Math.max(0, groups.highest())));
        return membership != null && membership.election().leader() != 0;
    }

    /**
     * Applies a leader's update about an ancestor unit. Returns false if the sender is not authoritative. If the sender
     * has lost contact with the unit and this agent has a newer descriptor, replies with it.
     */
    public boolean above(TreeMessage.Above above, long from, Reply reply) {
        Descriptor unit = above.unit();
        if (!checkAuthority(from, unit.level())) {
            return false;
        }
        KnownTree tree = groups.tree();
        Descriptor known = tree.unit(unit.level());
        LocalGroup membership = groups.at(unit.level());
        // Ignore the unit's leader if it describes another unit, unless it also leads a lower group of this agent. It
        // may then have moved that group, and a retired member that ignored it would keep an outdated chain.
        if (membership != null
                && membership.election().leader() == from
                && membership.group() != unit.group()
                && !follows(from, unit.level() - 1)) {
            return false;
        }
        // A leader that reaches the unit replaces even a newer descriptor, because a peer may have invented that one
        // while no leader was known.
        boolean overrides = local.host().provesSenders() && above.reach() >= unit.level() && knowsLeader(unit.level());
        if (known == null || known.group() != unit.group() || unit.isAfter(known) || overrides) {
            tree = tree.with(groups.intern(unit));
        } else if (above.reach() < unit.level() && known.isAfter(unit)) {
            TreeMessage later = new TreeMessage.Above(above.height(), above.reach(), above.whole(), known);
            reply.add(TreeCodec.wrap(later));
        }
        // Accept a lower tree only from a sender that reaches its top. Any other sender may have restarted, and not
        // know the units above it.
        boolean lower = tree.top() > above.height() && above.reach() >= above.height();
        groups.tree(lower ? tree.upTo(above.height()) : tree);
        if (lower) {
            // Even a leader may have restarted and forgotten the units above it. The lower tree stays unconfirmed until
            // that leader's term shows that it leads the swarm.
            groups.markUnconfirmed(true);
        }
        if (membership != null) {
            groups.updateMembers(membership); // the unit may have new members
        }
        return true;
    }

    /** Responds to a request for descriptors. */
    public void onLookup(TreeMessage.Lookup lookup, Reply reply) {
        fetch().respond(lookup, reply);
    }

    /** Applies a unit's index: drops unlisted groups, and requests missing descriptors. */
    public void onIndex(TreeMessage.Index index, long from, Reply reply) {
        if (index.level() == 0 || !checkAuthority(from, index.level())) {
            return;
        }
        // A unit's leader and its retired members keep their directory. The sender may be their group's new leader,
        // which has yet to fetch it. Its index would empty the directory, and a leader would pass that on.
        LocalGroup membership = groups.at(index.level());
        if (membership != null && (membership.leads() || membership.isRetired())) {
            return;
        }
        Directory known = groups.tree().directory(index.level());
        List<Descriptor> kept = new ArrayList<>();
        List<Long> missing = new ArrayList<>(index.fingerprints());
        boolean partial = missing.remove((Long) TreeMessage.Index.UNKNOWN);
        for (int i = 0; known != null && i < known.size(); i++) {
            if (missing.remove((Long) known.at(i).fingerprint())) {
                kept.add(known.at(i));
            }
        }
        // A changed descriptor has a new fingerprint. The known directory stays until the missing descriptors arrive,
        // so that their groups do not drop out meanwhile.
        if (missing.isEmpty() || known == null || known.unit() != index.unit()) {
            groups.tree(groups.tree()
                    .with(Directory.of(index.unit(), index.level(), kept).withPartial(partial)));
        } else if (known.isPartial() != partial) {
            groups.tree(groups.tree().with(known.withPartial(partial)));
        }
        if (!missing.isEmpty()) {
            if (known == null
                    || known.unit() != index.unit()
                    || known.size() < index.fingerprints().size()) {
                fetch().markIncomplete();
            }
            fetch().request(index, kept, missing, reply);
        }
    }

    /** Returns whether a directory's copy may lack groups: the unit's leader is rebuilding it, or lists more. */
    public boolean mayLackGroups(int level) {
        Directory directory = groups.tree().directory(level);
        return (directory != null && directory.isPartial())
                || (fetch != null
                        && fetch.wasIncompleteWithin(2 * settings.formation().reportNanos()));
    }

    /** Applies the list of a unit's missing groups, so that it survives a change of leader. */
    public void onAbsent(TreeMessage.Absent absent, long from) {
        if (absent.level() == 0 || !checkAuthority(from, absent.level())) {
            return;
        }
        Directory directory = groups.tree().directory(absent.level());
        if (directory != null && directory.unit() == absent.unit()) {
            long now = local.wallMillis();
            List<MissingGroup> clamped = absent.groups().stream()
                    .map(absence -> absence.clampedTo(now))
                    .toList();
            groups.tree(groups.tree().with(directory.withAbsent(clamped)));
        }
    }

    /** Applies descriptors that come from a leader, or that match the leader's index. */
    public void onListing(TreeMessage.Listing listing, long from) {
        Directory directory = listing.level() == 0 ? null : groups.tree().directory(listing.level());
        boolean levelsMatch = listing.groups().stream().allMatch(group -> group.level() == listing.level() - 1);
        if (directory != null && directory.unit() == listing.unit() && levelsMatch) {
            if (fetch().awaits(listing) || checkAuthority(from, listing.level())) {
                fetch().apply(listing, directory);
            }
        }
    }

    public LeaderDirectory leaderDirectory() {
        if (leaderDirectory == null) {
            leaderDirectory = new LeaderDirectory(local, groups, settings, this);
        }
        return leaderDirectory;
    }

    private DescriptorFetch fetch() {
        if (fetch == null) {
            fetch = new DescriptorFetch(local, groups, settings);
        }
        return fetch;
    }
}
