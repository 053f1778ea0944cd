package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/**
 * The difference between the configuration of a running agent and the one that it has just read.
 *
 * @param config the configuration of the running agent, with the new values of all settings that may change while it runs
 * @param taken the paths of these settings
 * @param restart the paths of changed settings that need a restart
 */
public record ConfigChange(Config config, List<String> taken, List<String> restart) {
    /** Compares two configurations. */
    public static ConfigChange of(Config running, Config wanted) {
        List<String> taken = new ArrayList<>();
        List<String> restart = new ArrayList<>();
        Config config = merge(running, wanted, "", taken, restart);
        return new ConfigChange(config, List.copyOf(taken), List.copyOf(restart));
    }

    private static <R extends Record> R merge(
            R running, Record wanted, String path, List<String> taken, List<String> restart) {
        RecordComponent[] components = running.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            Object now = Records.get(components[i], running);
            Object next = Records.get(components[i], wanted);
            String name = childPath(path, components[i].getName());
            values[i] = now;
            if (now instanceof Record section && !Scalars.known(components[i].getType())) {
                values[i] = merge(section, (Record) next, name, taken, restart);
            } else if (!now.equals(next)) {
                boolean live = components[i].isAnnotationPresent(Live.class);
                values[i] = live ? next : now;
                (live ? taken : restart).add(name);
            }
        }
        try {
            return Records.with(running, values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause());
        }
    }
}
