package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings that decide what the protocol does. The others concern only the agent's machine. */
public final class ProtocolSettings {
    private static final List<String> SECTIONS = List.of("gossip", "membership", "tree", "limits");
    private static final List<String> SINGLE = List.of("swarm.topology", "agent.leave", "transport.datagramsMax");
    /** The agent's own memory for long values. */
    private static final String LOCAL = "limits.contents";

    private ProtocolSettings() {}

    /** Returns whether a setting is one of them, by its path. In a flat swarm those of the tree are not. */
    public static boolean contains(String path, boolean hierarchical) {
        String section = path.substring(0, Math.max(0, path.indexOf('.')));
        boolean unused = path.equals(LOCAL) || (section.equals("tree") && !hierarchical);
        return !unused && (SINGLE.contains(path) || SECTIONS.contains(section));
    }

    /** Returns those that differ from the defaults, by their paths, in the form in which they are read. */
    public static Map<String, String> of(Config config) {
        Map<String, String> changed = new LinkedHashMap<>();
        collect(config, Config.DEFAULT, "", changed);
        changed.keySet().removeIf(path -> !contains(path, config.hierarchical()));
        return changed;
    }

    private static void collect(Record config, Record standard, String path, Map<String, String> changed) {
        for (RecordComponent component : config.getClass().getRecordComponents()) {
            Object value = Records.get(component, config);
            Object usual = Records.get(component, standard);
            String below = childPath(path, component.getName());
            if (value instanceof Record section && !Scalars.known(component.getType())) {
                collect(section, (Record) usual, below, changed);
            } else if (!value.equals(usual)) {
                changed.put(below, Scalars.name(value));
            }
        }
    }
}
