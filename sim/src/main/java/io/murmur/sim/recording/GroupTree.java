package io.murmur.sim.recording;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reconstructs the tree of groups from the agents' views at the end of a run. */
final class GroupTree {
    private GroupTree() {}

    /**
     * One group of the tree.
     *
     * @param parent the parent group's id, or empty for a root
     * @param level 0 for a group of agents
     * @param leader the leader's index, or -1 if there is none
     * @param agents the number of live agents in its subtree
     */
    public record Group(String id, String parent, int level, int leader, int agents) {
        private Group with(int more) {
            return new Group(id, parent, level, leader, agents + more);
        }
    }

    /** Returns all groups. There are none in a flat swarm. */
    static List<Group> of(Swarm swarm) {
        Map<Long, Integer> sizes = new LinkedHashMap<>();
        Map<Long, KnownTree> chains = new LinkedHashMap<>();
        for (int index = 0; index < swarm.capacity(); index++) {
            KnownTree tree = swarm.running(index) ? tree(swarm.agent(index)) : KnownTree.NONE;
            Descriptor group = tree.unit(0);
            if (group != null) {
                sizes.merge(group.group(), 1, Integer::sum);
                chains.putIfAbsent(group.group(), tree);
            }
        }
        Map<Long, Group> groups = new LinkedHashMap<>();
        chains.forEach((id, tree) -> tree.chain().forEach(unit -> {
            Descriptor above = tree.unit(unit.level() + 1);
            Group known = groups.computeIfAbsent(unit.group(), _ -> group(unit, above == null ? 0 : above.group()));
            groups.put(unit.group(), known.with(sizes.getOrDefault(id, 0)));
        }));
        return List.copyOf(groups.values());
    }

    /** Returns an agent's view of the tree, which is empty in a flat swarm. */
    static KnownTree tree(@Nullable Agent agent) {
        return agent != null && agent.extension() instanceof Hierarchy hierarchy ? hierarchy.tree() : KnownTree.NONE;
    }

    private static Group group(Descriptor unit, long parent) {
        int leader = unit.nodes().isEmpty()
                ? -1
                : Population.indexOf(unit.nodes().getFirst().address());
        return new Group(name(unit.group()), parent == 0 ? "" : name(parent), unit.level(), leader, 0);
    }

    private static String name(long group) {
        return HexFormat.of().toHexDigits(group);
    }
}
