package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.Yaml.Field;
import io.murmur.config.text.Yaml.Mapping;
import io.murmur.config.text.Yaml.Mark;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Binds YAML to records: the keys of a mapping are the components of a record, and a missing key keeps its default.
 * Collects all problems instead of stopping at the first.
 *
 * <p>The simulator extends it with keys that annotations describe. An agent's settings have none, because parsing them
 * would slow its start.
 */
public class Binder {
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final Function<String, @Nullable Setting> overrides;
    private boolean hasOverride;

    protected Binder() {
        this(_ -> null);
    }

    /** Creates a binder with overrides: the variable or option, if any, that sets the value at a path. */
    Binder(Function<String, @Nullable Setting> overrides) {
        this.overrides = overrides;
    }

    /** Binds a whole document, or throws all its problems. */
    protected final <R extends Record> R read(R defaults, Yaml document) throws ConfigException {
        R bound = bind(defaults, document, "");
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        return bound;
    }

    /** Returns the defaults, overridden by the document's values and then by the overrides. */
    protected final <R extends Record> R bind(R defaults, Yaml document, String path) {
        if (!(document instanceof Mapping mapping)) {
            return reject(defaults, document.at(), path, "expected keys and values");
        }
        rejectUnknown(keys(defaults), mapping, path);
        return fill(defaults, mapping, path);
    }

    /** Binds the keys of one record, and ignores the mapping's other keys. Returns the defaults after a problem. */
    protected final <R extends Record> R fill(R defaults, Mapping mapping, String path) {
        List<RecordComponent> components = Records.components(defaults.getClass());
        Object[] written = new Object[components.size()];
        Object[] values = new Object[components.size()];
        Mark overridden = mapping.at();
        int before = problems.size();
        boolean isSet = false;
        for (int i = 0; i < components.size(); i++) {
            RecordComponent component = components.get(i);
            if (!Records.isSetting(component)) {
                written[i] = Records.get(component, defaults);
                values[i] = written[i];
                continue;
            }
            String child = childPath(path, component.getName());
            written[i] = component(component, defaults, mapping, path);
            Setting given = isSection(written[i]) ? null : overrides.apply(child);
            if (given == null) {
                values[i] = written[i];
            } else {
                hasOverride = true;
                overridden = new Mark(given.source(), 0, 0);
                values[i] = override(component.getType(), written[i], new Scalar(given.text(), overridden), child);
            }
            isSet |= differs(values[i], Records.get(component, defaults));
        }
        // A reflective constructor call generates classes, so a section that nothing sets is not rebuilt.
        if (problems.size() > before || !isSet) {
            return defaults;
        }
        // Validated only now, because a setting in the file may need one that a variable gives.
        try {
            return Records.with(defaults, values);
        } catch (InvocationTargetException e) {
            String message = describe(e);
            if (path.isEmpty() && hasOverride) { // a conflict between sections may come from any source
                return reject(defaults, new Mark("the settings", 0, 0), path, message);
            }
            return reject(
                    defaults, message.equals(problem(defaults, written)) ? mapping.at() : overridden, path, message);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a value that nothing sets is the default itself
    private static boolean differs(Object value, Object fallback) {
        return value instanceof Record ? value != fallback : !value.equals(fallback);
    }

    private static String problem(Record defaults, Object[] values) {
        try {
            Records.with(defaults, values);
            return "";
        } catch (InvocationTargetException e) {
            return describe(e);
        }
    }

    private static String describe(InvocationTargetException e) {
        String message = e.getCause() instanceof IllegalArgumentException illegal ? illegal.getMessage() : null;
        return message == null ? "invalid: " + e.getCause() : message;
    }

    private static boolean isSection(Object value) {
        return value instanceof Record && !Scalars.known(value.getClass());
    }

    /** Returns the value that the mapping at path {@code parent} gives to a component, or else its default. */
    protected Object component(RecordComponent component, Record defaults, Mapping mapping, String parent) {
        String path = childPath(parent, component.getName());
        Object fallback = Records.get(component, defaults);
        Field field = mapping.fields().get(component.getName());
        Yaml found = field == null || field.value() instanceof Null ? null : field.value();
        if (isSection(fallback)) {
            return bind((Record) fallback, found == null ? new Mapping(Map.of(), mapping.at()) : found, path);
        }
        return found == null ? fallback : value(component.getType(), fallback, found, path);
    }

    /** Parses the text of a variable or an option, in which commas separate the items of a list. */
    private Object override(Class<?> type, Object fallback, Scalar given, String path) {
        if (type != List.class) {
            return scalar(type, fallback, given, path);
        }
        if (RecordLists.item(path) != null) {
            return reject(fallback, given.at(), path, "this list can only be set in a file");
        }
        Class<?> item = path.equals("agent.join") ? HostPort.class : String.class;
        return Arrays.stream(given.text().split(",", -1))
                .filter(part -> !part.isBlank())
                .map(part -> scalar(item, part, new Scalar(part.strip(), given.at()), path))
                .toList();
    }

    private Object value(Class<?> type, Object fallback, Yaml found, String path) {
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
        try {
            mapping.fields().forEach((name, field) -> {
                if (field.value() instanceof Null || field.value() instanceof Scalar) {
                    values.put(name, field.value() instanceof Scalar scalar ? scalar.text() : "");
                } else if (field.value() instanceof Sequence list
                        && list.items().stream().allMatch(Scalar.class::isInstance)) {
                    values.put(
                            name,
                            Tags.list(
                                    name,
                                    list.items().stream()
                                            .map(item -> ((Scalar) item).text())
                                            .toList()));
                } else {
                    reject("", field.at(), childPath(path, name), "expected text, or a list of texts");
                }
            });
            return new Tags(values);
        } catch (IllegalArgumentException e) {
            return reject(Tags.NONE, mapping.at(), path, String.valueOf(e.getMessage()));
        }
    }

    /** Parses a scalar as the type of a component. Records a problem and returns {@code fallback} if it is invalid. */
    private Object scalar(Class<?> type, Object fallback, Scalar scalar, String path) {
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

    /** Returns the keys that a record's mapping may have. */
    protected List<String> keys(Record defaults) {
        return Records.components(defaults.getClass()).stream()
                .filter(Records::isSetting)
                .map(RecordComponent::getName)
                .toList();
    }

    private void rejectUnknown(List<String> known, Mapping mapping, String path) {
        mapping.fields().forEach((name, field) -> {
            if (!known.contains(name)) {
                problems.add(new ConfigProblem(field.at(), childPath(path, name), ClosestWord.unknown(name, known)));
            }
        });
    }

    protected final boolean hasProblems() {
        return !problems.isEmpty();
    }

    protected final <T> T reject(T fallback, Mark at, String path, String message) {
        problems.add(new ConfigProblem(at, path, message));
        return fallback;
    }
}
