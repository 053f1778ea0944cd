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
 * Turns YAML into records. The keys of a mapping are the components of a record, and a missing key keeps its default. Continues
 * after a problem, so that all problems are found.
 */
final class Binder {
    private final List<ConfigProblem> problems = new ArrayList<>();

    List<ConfigProblem> problems() {
        return problems;
    }

    /** Returns the defaults, changed by what the document says. */
    <R extends Record> R bind(R defaults, Yaml document, String path) {
        if (!(document instanceof Mapping mapping)) {
            return refuse(defaults, document.at(), path, "expected keys and values");
        }
        RecordComponent[] components = defaults.getClass().getRecordComponents();
        refuseUnknown(components, mapping.fields(), path);
        Object[] values = new Object[components.length];
        int before = problems.size();
        for (int i = 0; i < components.length; i++) {
            Object standard = Records.get(components[i], defaults);
            String name = components[i].getName();
            Field field = mapping.fields().get(name);
            values[i] = field == null || field.value() instanceof Null
                    ? standard
                    : value(components[i].getType(), standard, field.value(), childPath(path, name));
        }
        return problems.size() > before ? defaults : make(defaults, values, mapping.at(), path);
    }

    private <R extends Record> R make(R defaults, Object[] values, Yaml.Mark at, String path) {
        try {
            return Records.with(defaults, values);
        } catch (InvocationTargetException e) {
            String message = e.getCause() instanceof IllegalArgumentException illegal ? illegal.getMessage() : null;
            return refuse(defaults, at, path, message == null ? "refused: " + e.getCause() : message);
        }
    }

    private Object value(Class<?> type, Object standard, Yaml found, String path) {
        if (standard instanceof Record section && !Scalars.known(type)) {
            return bind(section, found, path);
        }
        if (type == List.class) {
            return list(found, path);
        }
        if (type == Tags.class && found instanceof Mapping tags) {
            return tags(tags, path);
        }
        if (!(found instanceof Scalar scalar)) {
            return refuse(standard, found.at(), path, "expected " + Scalars.expected(type));
        }
        return scalar(type, standard, scalar, path);
    }

    private Tags tags(Mapping mapping, String path) {
        Map<String, String> values = new TreeMap<>();
        mapping.fields().forEach((name, field) -> {
            if (field.value() instanceof Null || field.value() instanceof Scalar) {
                values.put(name, field.value() instanceof Scalar scalar ? scalar.text() : "");
            } else {
                refuse("", field.at(), childPath(path, name), "expected a text");
            }
        });
        try {
            return new Tags(values);
        } catch (IllegalArgumentException e) {
            return refuse(Tags.NONE, mapping.at(), path, String.valueOf(e.getMessage()));
        }
    }

    /** Converts a text to the type of a component. */
    Object scalar(Class<?> type, Object standard, Scalar scalar, String path) {
        try {
            return Scalars.parse(type, scalar.text());
        } catch (IllegalArgumentException | ArithmeticException e) {
            String expected = "expected " + Scalars.expected(type) + ", found \"" + scalar.text() + "\"";
            return refuse(standard, scalar.at(), path, expected);
        }
    }

    /** Reads a command that is only a program. No shell splits it, so arguments need a list. */
    private List<String> program(Scalar word, String path) {
        String program = String.valueOf(scalar(String.class, "", word, path));
        return program.isEmpty() || program.contains(" ")
                ? refuse(List.of(), word.at(), path, "expected a program, or a list such as [./script, --fast]")
                : List.of(program);
    }

    private Object list(Yaml found, String path) {
        if (found instanceof Scalar word && (path.endsWith("].run") || path.endsWith("].check.command"))) {
            return program(word, path);
        }
        if (!(found instanceof Sequence sequence)) {
            return refuse(List.of(), found.at(), path, "expected a list");
        }
        boolean places = path.equals("agent.join");
        Record begins = RecordLists.item(path);
        List<Object> items = new ArrayList<>();
        for (Yaml item : sequence.items()) {
            Class<?> type = places ? HostPort.class : String.class;
            String at = path + "[" + items.size() + "]";
            if (begins != null) {
                items.add(bind(begins, item, at));
            } else if (item instanceof Scalar scalar) {
                items.add(scalar(type, "", scalar, at));
            } else {
                refuse("", item.at(), at, "expected " + Scalars.expected(type));
            }
        }
        return List.copyOf(items);
    }

    private void refuseUnknown(RecordComponent[] components, Map<String, Field> fields, String path) {
        List<String> known =
                Arrays.stream(components).map(RecordComponent::getName).toList();
        fields.forEach((name, field) -> {
            if (!known.contains(name)) {
                problems.add(new ConfigProblem(field.at(), childPath(path, name), ClosestWord.unknown(name, known)));
            }
        });
    }

    <T> T refuse(T instead, Yaml.Mark at, String path, String message) {
        problems.add(new ConfigProblem(at, path, message));
        return instead;
    }
}
