package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** What the live agents of a tree show after one round. It visits each agent once, on all threads. */
final class TreeSurvey {
    final long age;
    final BitSet live = new BitSet();
    final BitSet groupless = new BitSet();
    /** The agents that know a group, but have not entered it. */
    final BitSet outside = new BitSet();

    final BitSet cutOff = new BitSet();
    final BitSet leaders = new BitSet();
    final BitSet inInvalidGroup = new BitSet();
    final BitSet inLeaderlessGroup = new BitSet();
    final BitSet inSmallerTree = new BitSet();
    final BitSet inLeaderlessTree = new BitSet();

    private record Position(long group, long top, boolean entered, boolean cutOff, List<Long> led) {}

    TreeSurvey(Swarm swarm) {
        age = swarm.age();
        @Nullable Position[] positions = new Position[swarm.capacity()];
        swarm.inspect(index -> positions[index] = position(swarm, index));
        Map<Long, Integer> groups = new HashMap<>();
        Map<Long, Integer> trees = new HashMap<>();
        Set<Long> led = new HashSet<>();
        forEachRun(positions, (position, from, to) -> {
            live.set(from, to);
            if (position.group != 0) {
                groups.merge(position.group, to - from, Integer::sum);
                trees.merge(position.top, to - from, Integer::sum);
                led.addAll(position.led);
            }
        });
        IntPredicate fits = fits(groups, Objects.requireNonNull(swarm.plan().hierarchy()));
        long largest = trees.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0L);
        forEachRun(positions, (position, from, to) -> {
            boolean grouped = position.group != 0;
            groupless.set(from, to, !grouped);
            outside.set(from, to, grouped && !position.entered);
            cutOff.set(from, to, position.cutOff);
            leaders.set(from, to, !position.led.isEmpty());
            inInvalidGroup.set(from, to, grouped && !fits.test(groups.getOrDefault(position.group, 0)));
            inLeaderlessGroup.set(from, to, !led.contains(position.group));
            inSmallerTree.set(from, to, grouped && position.top != largest);
            inLeaderlessTree.set(from, to, !led.contains(position.top));
        });
    }

    private static @Nullable Position position(Swarm swarm, int index) {
        Agent agent = UpdateTracker.live(swarm, index) ? swarm.agent(index) : null;
        if (agent == null || !(agent.extension() instanceof Hierarchy tree)) {
            return null;
        }
        List<Descriptor> chain = tree.tree().chain();
        return new Position(
                chain.isEmpty() ? 0 : chain.getFirst().group(),
                chain.isEmpty() ? 0 : chain.getLast().group(),
                tree.persistedGroup() != 0,
                tree.isCutOff(),
                tree.led(swarm.nowNanos()));
    }

    private interface RunAction {
        void accept(Position position, int from, int to);
    }

    /** Neighbours mostly have equal positions, and are handled together. */
    private static void forEachRun(@Nullable Position[] positions, RunAction action) {
        int from = 0;
        for (int to = 1; to <= positions.length; to++) {
            Position position = positions[from];
            if (to == positions.length || !Objects.equals(position, positions[to])) {
                if (position != null) {
                    action.accept(position, from, to);
                }
                from = to;
            }
        }
    }

    /** A group is too small only if the two smallest could merge. */
    private static IntPredicate fits(Map<Long, Integer> sizes, HierarchySettings settings) {
        int max = settings.formation().groupMax();
        List<Integer> sorted = sizes.values().stream().sorted().toList();
        int min = sorted.size() > 1 && sorted.get(0) + sorted.get(1) <= max
                ? settings.formation().groupMin()
                : 0;
        return size -> size >= min && size <= max;
    }
}
