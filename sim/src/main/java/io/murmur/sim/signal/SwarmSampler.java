package io.murmur.sim.signal;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.engine.Swarm;
import io.murmur.telemetry.metric.AgentSnapshot;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Reads the gauges of an entire swarm, which exports as one agent in one group. */
final class SwarmSampler {
    private SwarmSampler() {}

    /**
     * Returns the true states of all agents, and the size of the largest replicated state. A tree counts as led while
     * every running agent has a leader. Call between rounds.
     */
    static AgentSnapshot sample(Swarm swarm) {
        Map<Status, Integer> members = new EnumMap<>(Status.class);
        List<Member> dead = new ArrayList<>();
        int entries = 0;
        long bytes = 0;
        boolean led = true;
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = swarm.agent(index);
            if (agent == null) {
                continue;
            }
            Status status = status(agent, swarm.running(index));
            members.merge(status, 1, Integer::sum);
            if (status == Status.ALIVE) {
                entries = Math.max(entries, agent.state().size());
                bytes = Math.max(bytes, agent.state().bytes());
                led = led && agent.extension() instanceof Hierarchy tree && isLed(tree.view());
            } else if (status == Status.DEAD && dead.size() < AgentSnapshot.DEAD_MAX) {
                Member member = swarm.population().member(index, 0);
                dead.add(new Member(member.id(), member.address(), 0, status, "agent " + index, member.zone()));
            }
        }
        AgentSnapshot.Group group =
                swarm.plan().hierarchy() == null ? null : new AgentSnapshot.Group(0, led, List.of());
        return new AgentSnapshot(entries, bytes, members, dead, group);
    }

    private static Status status(Agent agent, boolean running) {
        if (agent.lifecycle() == Lifecycle.LEFT) {
            return Status.LEFT;
        }
        return running ? Status.ALIVE : Status.DEAD;
    }

    private static boolean isLed(TreeView view) {
        return !view.memberships().isEmpty() && view.memberships().getFirst().led();
    }
}
