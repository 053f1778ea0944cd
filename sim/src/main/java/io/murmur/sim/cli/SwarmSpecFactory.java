package io.murmur.sim.cli;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.ConfigReader;
import io.murmur.config.ProtocolSettings;
import io.murmur.config.Setting;
import io.murmur.config.text.ConfigException;
import io.murmur.sim.forecast.AgentSettings;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.network.Latency;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the swarms of {@code --like} from a real agent's configuration and the command's options. */
final class SwarmSpecFactory {
    /** The options that can be swept. Protocol settings can be swept too, by path. */
    static final List<String> OPTIONS =
            List.of("agents", "zones", "fanout", "topology", "loss", "latency", "zone-latency");

    private static final Map<String, String> ALIASES = Map.of("fanout", "gossip.fanout", "topology", "swarm.topology");

    private static final int AGENTS_MAX = 1_000_000;
    /** The ratio of the 99th percentile of latency to its median. */
    private static final int P99_TIMES = 4;

    private final SwarmOptions swarm;
    private final @Nullable String file;
    private final double writesPerSecond;
    private final Map<String, String> given = new LinkedHashMap<>(
            Map.of("agents", "100", "zones", "1", "loss", "0", "latency", "500us", "zone-latency", "1ms"));
    private final Map<String, String> environment;

    /**
     * Merges the inputs. Command-line options take precedence.
     *
     * @param file the configuration file; null if a running agent is used
     * @param seen the running agent's view; null if a file is used
     * @param environment variables that may override settings, as they do for an agent
     */
    SwarmSpecFactory(
            SwarmOptions swarm,
            WhatIfOptions whatIf,
            @Nullable String file,
            @Nullable ObservedSwarm seen,
            @Nullable Integer agents,
            Map<String, String> environment) {
        this.swarm = swarm;
        this.file = file;
        this.environment = environment;
        this.writesPerSecond = seen == null ? 0 : seen.writesPerSecond();
        if (seen != null) {
            seen.options().forEach(this::putIfSet);
        }
        putIfSet("agents", agents);
        putIfSet("zones", whatIf.zones);
        putIfSet("fanout", swarm.fanout);
        putIfSet("topology", swarm.topology == null ? null : SwarmOptions.word(swarm.topology));
        putIfSet("loss", swarm.loss);
        putIfSet("latency", whatIf.latency);
        putIfSet("zone-latency", whatIf.zoneLatency);
    }

    private void putIfSet(String option, @Nullable Object value) {
        if (value != null) {
            given.put(ALIASES.getOrDefault(option, option), value.toString());
        }
    }

    /** Returns the setting that an option is an alias for, or else the name itself. */
    static String setting(String name) {
        return ALIASES.getOrDefault(name, name);
    }

    /** Returns whether an option or setting can be swept, that is, whether it affects either topology. */
    static boolean isSweepable(String name) {
        return OPTIONS.contains(name)
                || (ConfigReader.settings().contains(name) && ProtocolSettings.contains(name, true));
    }

    /** Returns the swarm with the given values overriding the command's. */
    SwarmSpec create(Map<String, String> changed) {
        Map<String, String> values = new LinkedHashMap<>(given);
        changed.forEach((name, value) -> values.put(ALIASES.getOrDefault(name, name), value));
        int agents = integer(values, "agents", 2, AGENTS_MAX);
        Config config = config(values);
        for (String name : changed.keySet()) {
            if (name.contains(".") && !ProtocolSettings.contains(name, config.hierarchical())) {
                throw swarm.usageError("--sweep " + name + " has no effect with topology "
                        + (config.hierarchical() ? "hierarchical" : "flat"));
            }
        }
        return new SwarmSpec(
                agents,
                integer(values, "zones", 1, agents),
                AgentSettings.of(config),
                latency(values, "latency"),
                latency(values, "zone-latency"),
                fraction(values, "loss"),
                writesPerSecond);
    }

    /** Reads the configuration as an agent started in this environment would, then applies the command's options. */
    private Config config(Map<String, String> values) {
        Map<String, Setting> options = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            if (name.contains(".")) {
                options.put(name, new Setting("settings", value));
            }
        });
        try {
            return file == null
                    ? ConfigReader.read("the agent", "", options, Map.of())
                    : ConfigReader.read(Path.of(file), options, environment);
        } catch (ConfigException e) {
            throw swarm.usageError("--like: " + e.getMessage());
        }
    }

    private int integer(Map<String, String> values, String option, int min, int max) {
        String text = String.valueOf(values.get(option));
        try {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw swarm.usageError(option + " " + text + " is not an integer", e);
        }
        throw swarm.usageError(option + " " + text + " must be between " + min + " and " + max);
    }

    private double fraction(Map<String, String> values, String option) {
        String text = String.valueOf(values.get(option));
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && value <= 1) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw swarm.usageError(option + " " + text + " is not a number", e);
        }
        throw swarm.usageError(option + " " + text + " must be between 0 and 1");
    }

    private Latency latency(Map<String, String> values, String option) {
        String text = String.valueOf(values.get(option));
        try {
            long median = ConfigDuration.parse(text).nanos();
            return new Latency.LogNormal(median, Math.multiplyExact(P99_TIMES, median));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw swarm.usageError(option + " " + text + " is not a duration such as 500us or 2ms", e);
        }
    }
}
