package io.murmur.hierarchical.tree;

import io.murmur.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that one agent knows of the tree, beside the members of its own group.
 *
 * @param chain the agent's group and every unit above it, by level
 * @param directories the directories of units of level 1, 2 and so on, as far up as the agent knows them
 */
public record KnownTree(List<Descriptor> chain, List<Directory> directories) {
    /** What an agent without a group knows. */
    public static final KnownTree NONE = new KnownTree(List.of(), List.of());

    public KnownTree {
        chain = List.copyOf(chain);
        directories = List.copyOf(directories);
    }

    /** Returns 64 bits that stand for the groups that the agent is below, from a level up. */
    public long chainDigest(int from) {
        long digest = chain.size();
        for (int level = from; level < chain.size(); level++) {
            digest = SplitMix64.next(digest) + chain.get(level).fingerprint();
        }
        return digest;
    }

    /** Returns 64 bits that stand for the directories of some levels; 0 if there are none. */
    public long directoriesDigest(int from, int to) {
        long digest = 0;
        for (int level = from; level <= to; level++) {
            Directory directory = directory(level);
            digest = SplitMix64.next(digest + level) + (directory == null ? 0 : directory.unit() + directory.digest());
        }
        return digest;
    }

    /** Returns this tree with another group at the group's level. The levels above stay as they are. */
    public KnownTree with(Descriptor group) {
        List<Descriptor> changed = new ArrayList<>(chain);
        if (group.level() < changed.size()) {
            changed.set(group.level(), group);
        } else if (group.level() == changed.size()) {
            changed.add(group);
        }
        return new KnownTree(changed, directories);
    }

    /** Returns this tree without the units above a level. */
    public KnownTree upTo(int level) {
        int height = Math.min(chain.size(), level + 1);
        return new KnownTree(chain.subList(0, height), directories.subList(0, Math.min(directories.size(), level)));
    }

    /** Returns this tree with the directory of a unit. Those of lower levels must be known. */
    public KnownTree with(Directory directory) {
        List<Directory> changed = new ArrayList<>(directories);
        if (directory.level() <= changed.size()) {
            changed.set(directory.level() - 1, directory);
        } else if (directory.level() == changed.size() + 1) {
            changed.add(directory);
        }
        return new KnownTree(chain, changed);
    }

    /** Returns this tree with the directories up to a level only. */
    public KnownTree knowing(int levels) {
        return levels >= directories.size() ? this : new KnownTree(chain, directories.subList(0, levels));
    }

    /** Returns the level of the highest unit; 0 if there is only one group, or none. */
    public int top() {
        return Math.max(0, chain.size() - 1);
    }

    /** Returns the group or unit of a level that the agent is below, or null above the top. */
    public @Nullable Descriptor unit(int level) {
        return level < chain.size() ? chain.get(level) : null;
    }

    /**
     * Returns a member of the unit of a level by its id: the leader of one of its groups, or a node of the unit. Null
     * if the agent knows none.
     */
    public @Nullable Contact member(int level, long id) {
        Directory directory = directory(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            Contact leader = directory.at(i).node(0);
            if (leader != null && leader.id() == id) {
                return leader;
            }
        }
        Descriptor unit = unit(level);
        return unit == null ? null : unit.node(unit.numberOf(id));
    }

    /** Returns whether a group is above the agent, or in a directory that it knows. */
    public boolean names(long group) {
        return chain.stream().anyMatch(unit -> unit.group() == group)
                || directories.stream().anyMatch(directory -> directory.find(group) != null);
    }

    /** Returns the directory of a level from 1 up, or null if the agent does not know it. */
    public @Nullable Directory directory(int level) {
        return level >= 1 && level <= directories.size() ? directories.get(level - 1) : null;
    }
}
