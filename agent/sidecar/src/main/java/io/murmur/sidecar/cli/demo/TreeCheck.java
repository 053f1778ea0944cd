package io.murmur.sidecar.cli.demo;

import io.murmur.config.TreeConfig;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.sidecar.host.node.Counted;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.run.Sidecar;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Inspects a tree whose agents all run in this process.
 *
 * @param agents all agents of the tree
 */
public record TreeCheck(List<Sidecar> agents) {

    /** Returns whether every group has a leader, none is due to split or merge, and every agent can gather all. */
    public boolean isSettled() {
        return agents.stream().allMatch(this::seesWholeTree) && !isMergeDue();
    }

    /** Returns whether the leaders' periodic reports, which lag behind gathers, include all agents. */
    public boolean isCounted() {
        return agents.getFirst().node().count().join() instanceof Counted.Answered(var headcount)
                && !headcount.partial()
                && headcount.summary().live() == agents.size();
    }

    /** Returns the agents by group. */
    public List<List<Sidecar>> groups() {
        return List.copyOf(agents.stream()
                .collect(Collectors.groupingBy(TreeCheck::group, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    static long group(Sidecar agent) {
        return agent.node().gathers().group().join().group();
    }

    private boolean isMergeDue() {
        int[] sizes = groups().stream().mapToInt(List::size).sorted().toArray();
        TreeConfig tree = agents.getFirst().node().config().tree();
        return sizes.length > 1 && sizes[0] < tree.groupMin() && sizes[0] + sizes[1] <= tree.groupMax();
    }

    private boolean seesWholeTree(Sidecar agent) {
        View view = agent.node().view();
        if (view.tree() == null
                || view.tree().cutOff()
                || view.roster().live() > agent.node().config().tree().groupMax()) {
            return false;
        }
        var all = agent.node()
                .gathers()
                .start(new TallyQuery(MemberFilter.ALL, TallyQuery.By.STATUS), Duration.ofSeconds(1))
                .join();
        return !all.partial() && all.coverage().agents() == agents.size();
    }
}
