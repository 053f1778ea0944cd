package io.murmur.sim.forecast;

import io.murmur.config.Config;
import io.murmur.config.ConfigChange;
import io.murmur.config.ProtocolSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of an agent's configuration that affects the protocol.
 *
 * @param settings the protocol settings of every agent
 * @param hierarchy the tree settings of every agent; null in a flat swarm
 * @param pairsMax the number of pair keys that an agent retains; 0 if it uses none
 * @param leftOut the paths of configured settings that do not affect a simulated agent
 */
public record AgentSettings(
        Settings settings, @Nullable HierarchySettings hierarchy, int pairsMax, List<String> leftOut) {
    private static final int PAIR_ENVELOPE = 3;
    private static final List<String> PAIR_SETTINGS = List.of("security.envelopeMin", "security.sendersMax");

    /** Extracts the relevant settings from a configuration. */
    public static AgentSettings of(Config config) {
        int pairsMax = requiresPairKeys(config) ? config.security().sendersMax() : 0;
        return new AgentSettings(
                config.settings(), config.hierarchical() ? config.hierarchy() : null, pairsMax, leftOut(config));
    }

    private static boolean requiresPairKeys(Config config) {
        return config.security().envelopeMin() >= PAIR_ENVELOPE;
    }

    private static List<String> leftOut(Config config) {
        ConfigChange given = ConfigChange.of(Config.DEFAULT, config);
        return Stream.concat(given.applied().stream(), given.restart().stream())
                .filter(path -> !ProtocolSettings.contains(path, config.hierarchical()))
                .filter(path -> !requiresPairKeys(config) || !PAIR_SETTINGS.contains(path))
                .sorted()
                .toList();
    }
}
