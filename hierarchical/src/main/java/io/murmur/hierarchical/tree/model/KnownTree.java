package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One agent's partial view of the tree, apart from its roster. Its size is bounded per level, whatever the size of the
 * swarm.
 *
 * @param chain the agent's group and its ancestor units, by level
 * @param directories the directories of levels 1, 2 and so on, as far up as the agent knows them
 */
public record KnownTree(List<Descriptor> chain, List<Directory> directories) {
    /** The view of an agent without a group. */
    public static final KnownTree NONE = new KnownTree(List.of(), List.of());

    public KnownTree {
        chain = List.copyOf(chain);
        directories = List.copyOf(directories);
    }

    /** Returns a 64-bit digest of the chain from a level upwards. */
    public long chainDigest(int from) {
        long digest = chain.size();
        for (int level = from; level < chain.size(); level++) {
            digest = SplitMix64.next(digest) + chain.get(level).fingerprint();
        }
        return digest;
    }

    /** Returns a 64-bit digest of the directories in a range of levels; 0 if the range is empty. */
    public long directoriesDigest(int from, int to) {
        long digest = 0;
        for (int level = from; level <= to; level++) {
            Directory directory = directory(level);
            digest = SplitMix64.next(digest + level) + (directory == null ? 0 : directory.unit() + directory.digest());
        }
        return digest;
    }

    /**
     * Returns the highest level whose directory a member of the group at a level replicates. A group's nodes replicate
     * all directories up to the top.
     */
    public int replicatedLevel(int level, long member) {
        Descriptor group = unit(level);
        return group != null && group.numberOf(member) >= 0 ? top() : level;
    }

    /** Returns the digest of the directories that a member of the group at a level replicates. */
    public long replicatedDigest(int level, long member) {
        return directoriesDigest(Math.max(1, level), replicatedLevel(level, member));
    }

    /** Returns a digest of the chain from a level upwards, and of what its leaders report about it. */
    public long chainDigest(int level, int reach, boolean whole) {
        return SplitMix64.next(chainDigest(level)) + 2L * reach + (whole ? 1 : 0);
    }

    /** Returns this view with the descriptor at the group's level replaced. Higher levels are unchanged. */
    public KnownTree with(Descriptor group) {
        List<Descriptor> changed = new ArrayList<>(chain);
        if (group.level() < changed.size()) {
            changed.set(group.level(), group);
        } else if (group.level() == changed.size()) {
            changed.add(group);
        }
        return new KnownTree(changed, directories);
    }

    /** Returns this view without the units above a level. */
    public KnownTree upTo(int level) {
        int height = Math.min(chain.size(), level + 1);
        return new KnownTree(chain.subList(0, height), directories.subList(0, Math.min(directories.size(), level)));
    }

    /** Returns this view with a unit's directory. The directories of lower levels must be present. */
    public KnownTree with(Directory directory) {
        List<Directory> changed = new ArrayList<>(directories);
        if (directory.level() <= changed.size()) {
            changed.set(directory.level() - 1, directory);
        } else if (directory.level() == changed.size() + 1) {
            changed.add(directory);
        }
        return new KnownTree(chain, changed);
    }

    /** Returns this view without the directories above a level. */
    public KnownTree knowing(int levels) {
        return levels >= directories.size() ? this : new KnownTree(chain, directories.subList(0, levels));
    }

    /** Returns the level of the top unit; 0 if there is at most one group. */
    public int top() {
        return Math.max(0, chain.size() - 1);
    }

    /** Returns the agent's group or ancestor unit at a level, or null above the top. */
    public @Nullable Descriptor unit(int level) {
        return level < chain.size() ? chain.get(level) : null;
    }

    /**
     * Finds a member of the unit at a level, among its groups' leaders and its own nodes. Returns null if it is
     * unknown.
     */
    public @Nullable Contact member(int level, long id) {
        Directory directory = directory(level);
        Contact leader = directory == null ? null : directory.leader(id);
        if (leader != null) {
            return leader;
        }
        Descriptor unit = unit(level);
        return unit == null ? null : unit.node(unit.numberOf(id));
    }

    public boolean isInChain(long group) {
        return chain.stream().anyMatch(unit -> unit.group() == group);
    }

    /**
     * Returns whether this agent has the directory at a level, and the leader below it has not. Only a group's nodes
     * replicate it, so a leader that it does not list as one has yet to reach the unit.
     */
    public boolean leaderLacksDirectory(int level) {
        Directory directory = directory(level);
        Descriptor own = directory == null ? null : unit(level - 1);
        Descriptor listed = directory == null || own == null ? null : directory.find(own.group());
        Contact leader = own == null ? null : own.node(0);
        return listed != null && leader != null && listed.numberOf(leader.id()) < 0;
    }

    /** Returns the directory at a level (1 or higher), or null if it is unknown. */
    public @Nullable Directory directory(int level) {
        return level >= 1 && level <= directories.size() ? directories.get(level - 1) : null;
    }

    /** Returns the lasting members that lead a group or unit of the chain or the directories. */
    public LongStream lastingLeaders() {
        Stream<Descriptor> listed = directories.stream()
                .flatMap(directory -> IntStream.range(0, directory.size()).mapToObj(directory::at));
        return Stream.concat(chain.stream(), listed)
                .filter(group -> !group.isEphemeral() && !group.nodes().isEmpty())
                .mapToLong(Descriptor::leader);
    }
}
