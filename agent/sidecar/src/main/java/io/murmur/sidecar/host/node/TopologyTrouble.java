package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;

/** Raises {@link Trouble#TOPOLOGY} while the swarm has both flat agents and a tree. */
record TopologyTrouble(Troubles troubles, boolean hierarchical) implements Observer {
    @Override
    public void event(Event event) {
        if (!(event instanceof FlatAgentsEvent(boolean present))) {
            return;
        }
        if (present) {
            troubles.raise(
                    Trouble.TOPOLOGY,
                    "the swarm is switching from flat to hierarchical: restart "
                            + (hierarchical ? "the agents that are still flat" : "this agent")
                            + " with swarm.topology: hierarchical");
        } else {
            troubles.clear(
                    Trouble.TOPOLOGY,
                    hierarchical ? "no flat agent is reachable any more" : "no agent of a tree is reachable any more");
        }
    }
}
