package io.murmur.hierarchical.report;

import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.tree.MissingGroup;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knows of the units above it, and how it learns that. The leader of a unit keeps the unit's directory.
 * The leaders of its groups know that directory too, and so do their deputies, level by level down the tree. Each agent
 * learns from the leader that it reports to, and only what it lacks.
 */
public final class DirectorySync {
    private final AgentContext local;
    private final LocalGroups groups;
    private final HierarchySettings settings;
    /** Null until this agent hears what a leader lists, or is asked for descriptors. */
    private @Nullable DescriptorFetch fetch;
    /** Null until this agent leads a group, or a member reports to it. */
    private @Nullable LeaderDirectory leaderDirectory;

    public DirectorySync(AgentContext local, LocalGroups groups, HierarchySettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
    }

    // --- what each agent is to know --------------------------------------------------------------------------------

    /**
     * Returns the highest level whose directory a member of the group at a level is to know. The nodes of a group know
     * all directories up to the top.
     */
    int entitled(int level, long member) {
        Descriptor group = groups.tree().unit(level);
        boolean speaks = group != null && group.numberOf(member) >= 0;
        return speaks ? groups.tree().top() : level;
    }

    /** Returns 64 bits that stand for the directories that a member is to know, as this agent knows them. */
    long digest(int level, long member) {
        return groups.tree().directoriesDigest(Math.max(1, level), entitled(level, member));
    }

    /**
     * Returns 64 bits that stand for the groups above a level, for how far up they are led, and for whether all agents
     * are there.
     */
    long chain(int level, int reach, boolean whole) {
        return SplitMix64.next(groups.tree().chainDigest(level)) + 2L * reach + (whole ? 1 : 0);
    }

    /** Returns the messages that tell a member what {@link #chain} stands for, one for each level. */
    public List<Message.Extension> above(int from, int reach, boolean whole) {
        KnownTree tree = groups.tree();
        List<Message.Extension> above = new ArrayList<>();
        for (int level = from; level <= tree.top(); level++) {
            Descriptor unit = tree.unit(level);
            if (unit != null) {
                TreeMessage told = new TreeMessage.Above(tree.top(), reach, whole, unit);
                above.add(TreeCodec.wrap(told));
            }
        }
        return above;
    }

    /** Forgets the directories that this agent does not have to know. */
    void forget(int level) {
        groups.tree(groups.tree().knowing(entitled(level, local.id())));
    }

    // --- learning --------------------------------------------------------------------------------------------------

    /**
     * Returns whether an agent may tell this one of a level: it leads one of this agent's groups up to that level.
     * While no leader is known there, any member or node may.
     */
    private boolean leads(long from, int level) {
        if (speaks(from, level)) {
            return true;
        }
        local.observe(new TreeEvent.Refused(from, TreeEvent.Reason.NOT_THE_LEADER));
        return false;
    }

    private boolean speaks(long from, int level) {
        for (int at = 0; at <= groups.highest() && at <= level; at++) {
            LocalGroup membership = groups.at(at);
            if (membership != null && membership.election().leader() == from && from != local.id()) {
                return true;
            }
        }
        Descriptor unit = groups.tree().unit(level);
        boolean mate = local.roster().find(from) != null || (unit != null && unit.numberOf(from) >= 0);
        return mate && !knowsLeader(level);
    }

    private boolean knowsLeader(int level) {
        LocalGroup membership = groups.at(Math.min(level, Math.max(0, groups.highest())));
        return membership != null && membership.election().leader() != 0;
    }

    /**
     * Takes what a leader tells of a unit above. Returns false if the sender may not tell it. If the sender lost sight
     * of the unit and this agent knows more, it answers with that.
     */
    public boolean above(TreeMessage.Above above, long from, Reply reply) {
        Descriptor unit = above.unit();
        if (!leads(from, unit.level())) {
            return false;
        }
        KnownTree tree = groups.tree();
        Descriptor known = tree.unit(unit.level());
        LocalGroup membership = groups.at(unit.level());
        if (membership != null && membership.election().leader() == from && membership.group() != unit.group()) {
            return false;
        }
        if (known == null || known.group() != unit.group() || unit.isAfter(known)) {
            tree = tree.with(groups.shared(unit));
        } else if (above.reach() < unit.level() && known.isAfter(unit)) {
            TreeMessage later = new TreeMessage.Above(above.height(), above.reach(), above.whole(), known);
            reply.say(TreeCodec.wrap(later));
        }
        groups.tree(tree.top() > above.height() ? tree.upTo(above.height()) : tree);
        if (membership != null) {
            groups.tellMembers(membership); // the unit may have new members
        }
        return true;
    }

    /** Answers an agent that asks for descriptors. */
    public void lookup(TreeMessage.Lookup lookup, Reply reply) {
        fetch().answer(lookup, reply);
    }

    /**
     * Takes the list of a unit's groups. Groups that the leader does not list have ended. Descriptors that this agent
     * lacks are asked for.
     */
    public void index(TreeMessage.Index index, long from, Reply reply) {
        if (index.level() == 0 || !leads(from, index.level())) {
            return;
        }
        Directory known = groups.tree().directory(index.level());
        List<Descriptor> kept = new ArrayList<>();
        List<Long> missing = new ArrayList<>(index.fingerprints());
        for (int i = 0; known != null && i < known.size(); i++) {
            if (missing.remove((Long) known.at(i).fingerprint())) {
                kept.add(known.at(i));
            }
        }
        if (missing.isEmpty() || known == null || known.unit() != index.unit()) {
            groups.tree(groups.tree().with(Directory.of(index.unit(), index.level(), kept)));
        }
        if (!missing.isEmpty()) {
            fetch().seek(index, kept, missing, reply);
        }
    }

    /** Takes the list of a unit's missing groups, so that the next leader waits for them as well. */
    public void absent(TreeMessage.Absent absent, long from) {
        if (absent.level() == 0 || !leads(from, absent.level())) {
            return;
        }
        Directory directory = groups.tree().directory(absent.level());
        if (directory != null && directory.unit() == absent.unit()) {
            long now = local.nowMillis();
            List<MissingGroup> taken =
                    absent.groups().stream().map(absence -> absence.by(now)).toList();
            groups.tree(groups.tree().with(directory.lacking(taken)));
        }
    }

    /** Takes descriptors: from a leader, or from anybody if the leader lists exactly these. */
    public void listing(TreeMessage.Listing listing, long from) {
        Directory directory = listing.level() == 0 ? null : groups.tree().directory(listing.level());
        boolean apt = listing.groups().stream().allMatch(group -> group.level() == listing.level() - 1);
        if (directory != null && directory.unit() == listing.unit() && apt) {
            if (fetch().awaits(listing) || leads(from, listing.level())) {
                fetch().take(listing, directory);
            }
        }
    }

    /** Returns what this agent keeps and tells as a leader. */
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
