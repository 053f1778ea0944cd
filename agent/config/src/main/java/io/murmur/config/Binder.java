package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.Yaml.Field;
import io.murmur.config.text.Yaml.Mapping;
import io.murmur.config.text.Yaml.Null;
import io.murmur.config.text.Yaml.Scalar;
import io.murmur.config.text.Yaml.Sequence;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Binds YAML to records: the keys of a mapping are the components of a record, and a missing key keeps its default.
 * Collects all problems instead of stopping at the first.
 */
final class Binder {
    private final List<ConfigProblem> problems = new ArrayList<>();

    List<ConfigProblem> problems() {
        return problems;
    }

    /** Returns the defaults, overridden by the document's values. */
    <R extends Record> R bind(R defaults, Yaml document, String path) {
        if (!(document instanceof Mapping mapping)) {
            return reject(defaults, document.at(), path, "expected keys and values");
        }
        RecordComponent[] components = defaults.getClass().getRecordComponents();
        rejectUnknown(components, mapping.fields(), path);
        Object[] values = new Object[components.length];
        int before = problems.size();
        for (int i = 0; i < components.length; i++) {
            Object fallback = Records.get(components[i], defaults);
            String name = components[i].getName();
            Field field = mapping.fields().get(name);
            values[i] = field == null || field.value() instanceof Null
                    ? fallback
                    : value(components[i].getType(), fallback, field.value(), childPath(path, name));
        }
        return problems.size() > before ? defaults : construct(defaults, values, mapping.at(), path);
    }

    private <R extends Record> R construct(R defaults, Object[] values, Yaml.Mark at, String path) {
        try {
            return Records.with(defaults, values);
        } catch (InvocationTargetException e) {
            String message = e.getCause() instanceof IllegalArgumentException illegal ? illegal.getMessage() : null;
            return reject(defaults, at, path, message == null ? "invalid: " + e.getCause() : message);
        }
    }

    private Object value(Class<?> type, Object fallback, Yaml found, String path) {
        if (fallback instanceof Record section && !Scalars.known(type)) {
            return bind(section, found, path);
        }
        if (type == List.class) {
            return list(found, path);
        }
        if (type == Tags.class && found instanceof Mapping tags) {
            return tags(tags, path);
        }
        if (!(found instanceof Scalar scalar)) {
            return reject(fallback, found.at(), path, "expected " + Scalars.expected(type));
        }
        return scalar(type, fallback, scalar, path);
    }

    private Tags tags(Mapping mapping, String path) {
        Map<String, String> values = new TreeMap<>();
        mapping.fields().forEach((name, field) -> {
            if (field.value() instanceof Null || field.value() instanceof Scalar) {
                values.put(name, field.value() instanceof Scalar scalar ? scalar.text() : "");
            } else {
                reject("", field.at(), childPath(path, name), "expected text");
            }
        });
        try {
            return new Tags(values);
        } catch (IllegalArgumentException e) {
            return reject(Tags.NONE, mapping.at(), path, String.valueOf(e.getMessage()));
        }
    }

    /** Parses a scalar as the type of a component. Records a problem and returns {@code fallback} if it is invalid. */
    Object scalar(Class<?> type, Object fallback, Scalar scalar, String path) {
        try {
            return Scalars.parse(type, scalar.text());
        } catch (IllegalArgumentException | ArithmeticException e) {
            String expected = "expected " + Scalars.expected(type) + ", found \"" + scalar.text() + "\"";
            return reject(fallback, scalar.at(), path, expected);
        }
    }

    /** Reads a command given as a single program. No shell splits it, so arguments require a list. */
    private List<String> program(Scalar word, String path) {
        String program = String.valueOf(scalar(String.class, "", word, path));
        return program.isEmpty() || program.contains(" ")
                ? reject(List.of(), word.at(), path, "expected a program, or a list such as [./script, --fast]")
                : List.of(program);
    }

    private Object list(Yaml found, String path) {
        if (found instanceof Scalar word && (path.endsWith("].run") || path.endsWith("].check.command"))) {
            return program(word, path);
        }
        if (!(found instanceof Sequence sequence)) {
            return reject(List.of(), found.at(), path, "expected a list");
        }
        boolean addresses = path.equals("agent.join");
        Record itemDefaults = RecordLists.item(path);
        List<Object> items = new ArrayList<>();
        for (Yaml item : sequence.items()) {
            Class<?> type = addresses ? HostPort.class : String.class;
            String at = path + "[" + items.size() + "]";
            if (itemDefaults != null) {
                items.add(bind(itemDefaults, item, at));
            } else if (item instanceof Scalar scalar) {
                items.add(scalar(type, "", scalar, at));
            } else {
                reject("", item.at(), at, "expected " + Scalars.expected(type));
            }
        }
        return List.copyOf(items);
    }

    private void rejectUnknown(RecordComponent[] components, Map<String, Field> fields, String path) {
        List<String> known =
                Arrays.stream(components).map(RecordComponent::getName).toList();
        fields.forEach((name, field) -> {
            if (!known.contains(name)) {
                problems.add(new ConfigProblem(field.at(), childPath(path, name), ClosestWord.unknown(name, known)));
            }
        });
    }

    <T> T reject(T fallback, Yaml.Mark at, String path, String message) {
        problems.add(new ConfigProblem(at, path, message));
        return fallback;
    }
}
