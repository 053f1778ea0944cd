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

/** Describes a swarm of agents with the settings of a real one, as the options of a command want it. */
final class LikeReal {
    /** The options that may have another value for each swarm. So may every setting of an agent, by its path. */
    static final List<String> OPTIONS =
            List.of("agents", "zones", "fanout", "topology", "loss", "latency", "zone-latency");

    private static final Map<String, String> ALIASES = Map.of("fanout", "gossip.fanout", "topology", "swarm.topology");

    private static final int AGENTS_MAX = 1_000_000;
    /** One datagram in a hundred takes so many times as long as the median. */
    private static final int P99_TIMES = 4;

    private final SwarmOptions swarm;
    private final @Nullable String file;
    private final double writesPerSecond;
    private final Map<String, String> given = new LinkedHashMap<>(
            Map.of("agents", "100", "zones", "1", "loss", "0", "latency", "500us", "zone-latency", "1ms"));
    private final Map<String, String> environment;

    /**
     * Takes the options of a command, which win over everything else.
     *
     * @param file with the configuration; null where there is a running agent
     * @param seen what a running agent sees; null where there is none
     * @param environment may have settings, too, as for an agent
     */
    LikeReal(
            SwarmOptions swarm,
            WhatIfOptions asked,
            @Nullable String file,
            @Nullable SeenSwarm seen,
            @Nullable Integer agents,
            Map<String, String> environment) {
        this.swarm = swarm;
        this.file = file;
        this.environment = environment;
        this.writesPerSecond = seen == null ? 0 : seen.writesPerSecond();
        if (seen != null) {
            seen.options().forEach(this::give);
        }
        give("agents", agents);
        give("zones", asked.zones);
        give("fanout", swarm.fanout);
        give("topology", swarm.topology == null ? null : SwarmOptions.word(swarm.topology));
        give("loss", swarm.loss);
        give("latency", asked.latency);
        give("zone-latency", asked.zoneLatency);
    }

    private void give(String option, @Nullable Object value) {
        if (value != null) {
            given.put(ALIASES.getOrDefault(option, option), value.toString());
        }
    }

    /** Returns the setting that an option stands for, or the name itself. */
    static String setting(String name) {
        return ALIASES.getOrDefault(name, name);
    }

    /** Returns whether an option or setting can have several values, because it has an effect in some swarm. */
    static boolean isVariable(String name) {
        return OPTIONS.contains(name)
                || (ConfigReader.settings().contains(name) && ProtocolSettings.contains(name, true));
    }

    /** Returns the swarm, with these values in place of those of the command. */
    SwarmSpec prospect(Map<String, String> changed) {
        Map<String, String> wanted = new LinkedHashMap<>(given);
        changed.forEach((name, value) -> wanted.put(ALIASES.getOrDefault(name, name), value));
        int agents = whole(wanted, "agents", 2, AGENTS_MAX);
        Config config = config(wanted);
        for (String name : changed.keySet()) {
            if (name.contains(".") && !ProtocolSettings.contains(name, config.hierarchical())) {
                throw swarm.wrong("--sweep " + name + " has no effect with topology "
                        + (config.hierarchical() ? "hierarchical" : "flat"));
            }
        }
        return new SwarmSpec(
                agents,
                whole(wanted, "zones", 1, agents),
                AgentSettings.of(config),
                latency(wanted, "latency"),
                latency(wanted, "zone-latency"),
                share(wanted, "loss"),
                writesPerSecond);
    }

    /** Reads the file as an agent does that is started here, with its variables. The options of the command win. */
    private Config config(Map<String, String> wanted) {
        Map<String, Setting> options = new LinkedHashMap<>();
        wanted.forEach((name, value) -> {
            if (name.contains(".")) {
                options.put(name, new Setting("settings", value));
            }
        });
        try {
            return file == null
                    ? ConfigReader.read("the agent", "", options, Map.of())
                    : ConfigReader.read(Path.of(file), options, environment);
        } catch (ConfigException mistake) {
            throw swarm.wrong("--like: " + mistake.getMessage());
        }
    }

    private int whole(Map<String, String> wanted, String option, int least, int most) {
        String text = String.valueOf(wanted.get(option));
        try {
            int value = Integer.parseInt(text);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (NumberFormatException notWhole) {
            throw swarm.wrong(option + " " + text + " is no whole number", notWhole);
        }
        throw swarm.wrong(option + " " + text + " is not within " + least + " to " + most);
    }

    private double share(Map<String, String> wanted, String option) {
        String text = String.valueOf(wanted.get(option));
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && value <= 1) {
                return value;
            }
        } catch (NumberFormatException noNumber) {
            throw swarm.wrong(option + " " + text + " is no number", noNumber);
        }
        throw swarm.wrong(option + " " + text + " is not a share, 0 to 1");
    }

    private Latency latency(Map<String, String> wanted, String option) {
        String text = String.valueOf(wanted.get(option));
        try {
            long median = ConfigDuration.parse(text).nanos();
            return new Latency.LogNormal(median, Math.multiplyExact(P99_TIMES, median));
        } catch (IllegalArgumentException | ArithmeticException mistake) {
            throw swarm.wrong(option + " " + text + " is no time such as 500us or 2ms", mistake);
        }
    }
}
