package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Selects the settings that affect the protocol, as opposed to only the agent's machine. */
public final class ProtocolSettings {
    private static final List<String> SECTIONS = List.of("gossip", "membership", "tree", "limits");
    private static final List<String> SINGLE = List.of("swarm.topology", "agent.leave", "transport.datagramsMax");
    /** Limits only the agent's own memory for large values. */
    private static final String LOCAL = "limits.contents";

    private ProtocolSettings() {}

    /** Returns whether the setting at a path affects the protocol. The tree's settings do not in a flat swarm. */
    public static boolean contains(String path, boolean hierarchical) {
        String section = path.substring(0, Math.max(0, path.indexOf('.')));
        boolean unused = path.equals(LOCAL) || (section.equals("tree") && !hierarchical);
        return !unused && (SINGLE.contains(path) || SECTIONS.contains(section));
    }

    /** Returns the protocol settings that differ from the defaults, keyed by path and formatted as in a file. */
    public static Map<String, String> of(Config config) {
        Map<String, String> changed = new LinkedHashMap<>();
        collect(config, Config.DEFAULT, "", changed);
        changed.keySet().removeIf(path -> !contains(path, config.hierarchical()));
        return changed;
    }

    private static void collect(Record config, Record defaults, String path, Map<String, String> changed) {
        for (RecordComponent component : config.getClass().getRecordComponents()) {
            Object value = Records.get(component, config);
            Object defaultValue = Records.get(component, defaults);
            String child = childPath(path, component.getName());
            if (value instanceof Record section && !Scalars.known(component.getType())) {
                collect(section, (Record) defaultValue, child, changed);
            } else if (Records.isSetting(component) && !value.equals(defaultValue)) {
                changed.put(child, Scalars.name(value));
            }
        }
    }
}
