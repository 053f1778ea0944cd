package io.murmur.embedded;

import java.util.Map;

/**
 * An agent's health, as {@code murmur health} reports it.
 *
 * @param ready whether the agent has joined its swarm, and can serve its application
 * @param lifecycle such as {@code joining}, {@code ready} or {@code left}
 * @param members the live members of the agent's group, including itself
 * @param troubles the reason for each active trouble, by its name
 */
public record Health(boolean ready, String lifecycle, int members, Map<String, String> troubles) {
    public Health {
        troubles = Map.copyOf(troubles);
    }
}
