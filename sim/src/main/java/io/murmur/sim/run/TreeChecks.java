package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Member;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Regions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the groups and the tree that the agents have formed. */
final class TreeChecks {
    private final Swarm swarm;
    private transient @Nullable TreeSurvey survey;

    TreeChecks(Swarm swarm) {
        this.swarm = swarm;
    }

    private TreeSurvey survey() {
        if (survey == null || survey.age != swarm.age()) {
            survey = new TreeSurvey(swarm);
        }
        return survey;
    }

    /** All live agents must be in groups of valid size, each with an acting leader. */
    List<Symptom> groups() {
        return List.of(
                Symptom.of("agents without a group", () -> survey().groupless.stream()),
                Symptom.of("agents whose group is too large or too small", () -> survey().inInvalidGroup.stream()),
                Symptom.ofLoss("agents whose group has no acting leader", () -> survey().inLeaderlessGroup.stream()));
    }

    /** Those {@link #groups} must also form one tree, and all live agents must be in contact with its leader. */
    List<Symptom> oneTree() {
        List<Symptom> all = new ArrayList<>(groups());
        all.add(Symptom.of(
                "stopped agents", () -> IntStream.range(0, survey().live.isEmpty() ? swarm.capacity() : 0)));
        all.add(Symptom.of("agents that have not entered their group", () -> survey().outside.stream()));
        all.add(Symptom.of("agents outside the largest tree", () -> survey().inSmallerTree.stream()));
        all.add(Symptom.ofLoss("agents whose tree has no acting leader", () -> survey().inLeaderlessTree.stream()));
        all.add(Symptom.ofLoss("agents cut off from the leader of the swarm", () -> survey().cutOff.stream()));
        return all;
    }

    /** An acting leader of the swarm must count exactly the live agents. A wrong count affects them all. */
    Symptom counted() {
        return new Symptom(
                "count",
                true,
                () -> count(leader()) == survey().live.cardinality() ? IntStream.empty() : survey().live.stream(),
                this::describeCount);
    }

    private String describeCount() {
        int leader = leader();
        return String.format(
                Locale.ROOT,
                "%s counts %,d of %,d live agents",
                leader < 0 ? "the swarm has no acting leader, and" : "the leader of the swarm, agent " + leader + ",",
                count(leader),
                survey().live.cardinality());
    }

    /** Returns the acting leader of a tree that counts most agents, or -1. */
    private int leader() {
        return survey().leaders.stream()
                .filter(index -> count(index) > 0)
                .boxed()
                .max(Comparator.comparingInt(this::count))
                .orElse(-1);
    }

    private int count(int index) {
        Hierarchy hierarchy = index < 0 ? null : swarm.hierarchy(index);
        Descriptor top = hierarchy == null
                ? null
                : hierarchy.tree().unit(hierarchy.tree().top());
        if (hierarchy == null
                || (top != null && !hierarchy.led(swarm.nowNanos()).contains(top.group()))) {
            return 0; // the view of a leader is expensive
        }
        TreeView view = hierarchy.view();
        TreeView.GroupView highest = view.memberships().getLast();
        return highest.level() == view.tree().top() && highest.holdsLease(swarm.nowNanos())
                ? highest.summary().live()
                : 0;
    }

    Symptom noneLost() {
        return Symptom.of(
                "agents that list a lost group",
                () -> UpdateTracker.judged(swarm).filter(index -> {
                    Hierarchy hierarchy = swarm.hierarchy(index);
                    return hierarchy != null && !hierarchy.view().lost().isEmpty();
                }));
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
        return agent.roster().select(member -> member.status().live() && member.id() != agent.id());
    }
}
