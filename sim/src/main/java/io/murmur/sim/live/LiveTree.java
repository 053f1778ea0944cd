package io.murmur.sim.live;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The groups and units after one round, as their members see them. They are numbered from 1 in the order of their
 * first agents, so that tiles keep their places. A stopped agent stays in its last group. Immutable.
 */
final class LiveTree {
    /** The tree of a flat swarm. */
    static final LiveTree NONE = new LiveTree();

    private final Map<Key, Group> groups = new HashMap<>();
    private final int[] groupOf;

    /** The level is part of the key, so that no views, however wrong, form a cycle. */
    private record Key(int level, long id) {}

    /** Members can disagree about a group's parent. A later role is more likely to be right. */
    private enum Role {
        STOPPED,
        MEMBER,
        LEADER
    }

    private static final class Group {
        private final int number;
        private final int level;
        private int parent;
        private int leader = -1;
        private Role source = Role.STOPPED;

        Group(int number, int level) {
            this.number = number;
            this.level = level;
        }
    }

    /**
     * A group or unit, as the page gets it.
     *
     * @param parent the number of its unit; 0 for a top
     * @param leader the running agent that holds its lease, or -1
     * @param live whether it contains a running agent. A replaced unit that some still remember does not
     */
    record Tile(int level, int parent, int leader, boolean live) {}

    private LiveTree() {
        groupOf = new int[0];
    }

    LiveTree(Swarm swarm) {
        groupOf = new int[swarm.capacity()];
        for (int index = 0; index < groupOf.length; index++) {
            Hierarchy hierarchy = swarm.hierarchy(index);
            if (hierarchy != null) {
                boolean runs = swarm.running(index);
                List<Long> led = runs ? hierarchy.led(swarm.nowNanos()) : List.of();
                groupOf[index] = add(
                        index,
                        runs ? Role.MEMBER : Role.STOPPED,
                        hierarchy.tree().chain(),
                        led);
            }
        }
    }

    /** Adds an agent's view, and returns the number of its group. */
    private int add(int agent, Role asFollower, List<Descriptor> chain, List<Long> led) {
        int above = 0;
        for (int level = chain.size() - 1; level >= 0; level--) {
            long id = chain.get(level).group();
            Group group = groups.computeIfAbsent(new Key(level, id), key -> new Group(groups.size() + 1, key.level()));
            Role role = !led.isEmpty() && led.contains(id) ? Role.LEADER : asFollower;
            if (role.compareTo(group.source) >= 0) {
                group.source = role;
                group.parent = above;
                group.leader = role == Role.LEADER ? agent : -1;
            }
            above = group.number;
        }
        return above;
    }

    /** Returns the number of each agent's group; 0 for none. */
    int[] groupOf() {
        return groupOf;
    }

    List<Tile> tiles() {
        List<Group> all = groups.values().stream()
                .sorted(Comparator.comparingInt(group -> group.number))
                .toList();
        BitSet live = new BitSet();
        for (Group group : all) {
            if (group.level == 0 && group.source != Role.STOPPED) {
                for (int number = group.number; number != 0; number = all.get(number - 1).parent) {
                    live.set(number);
                }
            }
        }
        return all.stream()
                .map(group -> new Tile(group.level, group.parent, group.leader, live.get(group.number)))
                .toList();
    }
}
