package io.murmur.sidecar.trouble;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The initial agents of a deployment, and how they are monitored.
 *
 * @param agents all agents; the first of each swarm is its seed
 * @param collected true if they export to a Collector, false if Prometheus scrapes each one
 * @param settings configuration keys for all agents
 */
record Layout(List<AgentSpec> agents, boolean collected, Map<String, String> settings) {
    /** An agent's name, zone and swarm. */
    record AgentSpec(String name, String zone, String swarm) {}

    /** The agent whose disk can be filled, if the system supports it. */
    static final String ON_SMALL_DISK = "ben";

    /** Returns a flat swarm named orchard, with ada, ben and cleo in zone north and the rest in south. */
    static Layout flat(String... names) {
        return new Layout(agents("orchard", names), true, Map.of());
    }

    /** Returns a hierarchical swarm, which elects a leader. */
    static Layout hierarchical(String... names) {
        return flat(names).with("swarm.topology", "hierarchical");
    }

    private static List<AgentSpec> agents(String swarm, String... names) {
        return Stream.of(names)
                .map(name -> new AgentSpec(name, name.compareTo("d") < 0 ? "north" : "south", swarm))
                .toList();
    }

    Layout with(String key, String value) {
        Map<String, String> more = new HashMap<>(settings);
        more.put(key, value);
        return new Layout(agents, collected, more);
    }

    /** Adds a second swarm that uses the same Collector. */
    Layout withSwarm(String swarm, String... names) {
        List<AgentSpec> all = new ArrayList<>(agents);
        all.addAll(agents(swarm, names));
        return new Layout(all, collected, settings);
    }

    /** Removes the Collector. */
    Layout direct() {
        return new Layout(agents, false, settings);
    }
}
