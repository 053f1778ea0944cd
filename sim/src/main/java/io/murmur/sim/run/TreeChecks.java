package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Member;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Regions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the groups and the tree that the agents have formed. */
final class TreeChecks {
    private final Swarm swarm;

    TreeChecks(Swarm swarm) {
        this.swarm = swarm;
    }

    /** Returns whether all live agents are in groups of valid size, each with an acting leader. */
    boolean areGroups() {
        HierarchySettings settings = swarm.plan().hierarchy();
        Map<Long, Integer> sizes = new HashMap<>();
        Set<Long> led = new HashSet<>();
        for (int index = 0; index < swarm.capacity(); index++) {
            Hierarchy hierarchy = UpdateTracker.live(swarm, index) ? hierarchy(index) : null;
            Descriptor group = hierarchy == null ? null : hierarchy.tree().unit(0);
            if (hierarchy != null && group == null) {
                return false;
            }
            if (hierarchy != null && group != null) {
                sizes.merge(group.group(), 1, Integer::sum);
                led.addAll(hierarchy.led(swarm.nowNanos()));
            }
        }
        return settings != null && fit(sizes, settings) && led.containsAll(sizes.keySet());
    }

    /**
     * Returns whether all live agents are in one tree and in contact with its root, and every group has a valid size
     * and an acting leader.
     */
    boolean isOneTree() {
        HierarchySettings settings = swarm.plan().hierarchy();
        Map<Long, Integer> sizes = new HashMap<>();
        Set<Long> led = new HashSet<>();
        Set<Long> tops = new HashSet<>();
        for (int index = 0; index < swarm.capacity(); index++) {
            if (UpdateTracker.live(swarm, index)) {
                TreeView view = view(index);
                if (view == null || view.memberships().isEmpty() || view.cutOff()) {
                    return false;
                }
                sizes.merge(view.group(0).group(), 1, Integer::sum);
                tops.add(view.group(view.tree().top()).group());
                view.memberships().stream()
                        .filter(membership -> membership.holdsLease(swarm.nowNanos()))
                        .forEach(membership -> led.add(membership.group()));
            }
        }
        return settings != null
                && tops.size() == 1
                && led.containsAll(tops)
                && fit(sizes, settings)
                && led.containsAll(sizes.keySet());
    }

    /** Returns whether an acting leader of the swarm counts exactly the live agents. True in a flat swarm. */
    boolean isCounted() {
        int live = 0;
        int counted = 0;
        for (int index = 0; swarm.plan().hierarchy() != null && index < swarm.capacity(); index++) {
            Hierarchy hierarchy = UpdateTracker.live(swarm, index) ? hierarchy(index) : null;
            live += hierarchy == null ? 0 : 1;
            if (hierarchy != null && !hierarchy.led(swarm.nowNanos()).isEmpty()) {
                TreeView view = hierarchy.view();
                TreeView.GroupView highest = view.memberships().getLast();
                if (highest.level() == view.tree().top() && highest.holdsLease(swarm.nowNanos())) {
                    counted = Math.max(counted, highest.summary().live());
                }
            }
        }
        return counted == live;
    }

    /** Returns whether any live agent lists a lost group. */
    boolean isAnyLost() {
        return IntStream.range(0, swarm.capacity())
                .filter(index -> UpdateTracker.judged(swarm, index))
                .mapToObj(this::view)
                .anyMatch(view -> view != null && !view.lost().isEmpty());
    }

    /** Returns the mean fraction of an agent's group peers that are in its own region. */
    double sameRegionShare() {
        Regions regions = swarm.plan().conditions().regions();
        long near = 0;
        long all = 0;
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = UpdateTracker.live(swarm, index) ? swarm.agent(index) : null;
            if (agent != null) {
                int self = index;
                List<Member> peers = peers(agent);
                all += peers.size();
                near += peers.stream()
                        .filter(peer -> regions.near(self, Population.indexOf(peer)))
                        .count();
            }
        }
        return all == 0 ? 1 : (double) near / all;
    }

    private static List<Member> peers(Agent agent) {
        List<Member> peers = new ArrayList<>();
        agent.roster().forEach(member -> {
            if (member.status().live() && member.id() != agent.id()) {
                peers.add(member);
            }
        });
        return peers;
    }

    private static boolean fit(Map<Long, Integer> sizes, HierarchySettings settings) {
        int max = settings.formation().groupMax();
        List<Integer> sorted = sizes.values().stream().sorted().toList();
        boolean mustMerge = sorted.size() > 1
                && sorted.get(0) < settings.formation().groupMin()
                && sorted.get(0) + sorted.get(1) <= max;
        return !mustMerge && sorted.stream().allMatch(size -> size <= max);
    }

    private @Nullable TreeView view(int index) {
        Hierarchy hierarchy = hierarchy(index);
        return hierarchy == null ? null : hierarchy.view();
    }

    private @Nullable Hierarchy hierarchy(int index) {
        Agent agent = swarm.agent(index);
        return agent != null && agent.extension() instanceof Hierarchy hierarchy ? hierarchy : null;
    }
}
