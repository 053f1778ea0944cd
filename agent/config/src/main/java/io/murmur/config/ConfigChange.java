package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/**
 * The difference between a running agent's configuration and a reloaded one.
 *
 * @param config the running configuration, with the new values of all {@link Live} settings
 * @param applied the paths of the live settings that changed
 * @param restart the paths of the changed settings that require a restart
 */
public record ConfigChange(Config config, List<String> applied, List<String> restart) {
    /** Compares two configurations. */
    public static ConfigChange of(Config running, Config wanted) {
        List<String> applied = new ArrayList<>();
        List<String> restart = new ArrayList<>();
        Config config = merge(running, wanted, "", applied, restart);
        return new ConfigChange(config, List.copyOf(applied), List.copyOf(restart));
    }

    private static <R extends Record> R merge(
            R running, Record wanted, String path, List<String> applied, List<String> restart) {
        RecordComponent[] components = running.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            Object current = Records.get(components[i], running);
            Object next = Records.get(components[i], wanted);
            String name = childPath(path, components[i].getName());
            values[i] = current;
            if (current instanceof Record section && !Scalars.known(components[i].getType())) {
                values[i] = merge(section, (Record) next, name, applied, restart);
            } else if (!current.equals(next)) {
                boolean live = components[i].isAnnotationPresent(Live.class);
                values[i] = live ? next : current;
                (live ? applied : restart).add(name);
            }
        }
        try {
            return Records.with(running, values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause());
        }
    }
}
