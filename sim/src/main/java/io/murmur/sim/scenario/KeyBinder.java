package io.murmur.sim.scenario;

import static io.murmur.config.text.YamlReader.childPath;

import io.murmur.config.Binder;
import io.murmur.config.Records;
import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.Yaml;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;
import io.murmur.sim.format.Property;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds one file to records whose components have {@link Key}s. A subclass adds the rules that span several keys.
 *
 * <p>Reading a value throws {@link IllegalArgumentException} if it is invalid, which becomes a problem at its position.
 * After a problem, all keys keep their defaults and only single values are checked: other checks would mislead.
 */
class KeyBinder<R extends Record> extends Binder {
    /** A mapping of the file, with the defaults of its record. */
    record Section(Record defaults, Yaml.Mapping mapping, String path) {
        boolean has(String key) {
            return mapping.fields().containsKey(key);
        }
    }

    private final YamlNode file;
    private final R defaults;
    /** Each key is read once, so keys may depend on each other in any order. */
    private final Map<String, Object> valuesByPath = new HashMap<>();

    private final Map<String, Yaml.Mark> marksByPath = new HashMap<>();

    KeyBinder(YamlNode file, R defaults) {
        this.file = file;
        this.defaults = defaults;
    }

    /** Binds the file, or throws a {@link ScenarioException} with its problems. */
    final R read() {
        try {
            return read(defaults, file.value());
        } catch (ConfigException e) {
            throw file.error(e.problems());
        }
    }

    /** Returns the error to throw if a value that has been read, such as {@code liars[0]}, is not {@code what}. */
    final ScenarioException error(String path, String what) {
        return invalid(path, "expected " + what);
    }

    /** Returns an error at the position of a value that has been read. */
    final ScenarioException invalid(String path, String message) {
        Yaml.Mark at = Objects.requireNonNull(marksByPath.get(path));
        return file.error(List.of(new ConfigProblem(at, path, message)));
    }

    /** Returns the value of a top-level key. */
    final Object top(String key) {
        return get(new Section(defaults, mapping(file.value()), ""), key);
    }

    /** Returns the value of a key that precedes the one being read. */
    final Object earlier(String path) {
        return Objects.requireNonNull(valuesByPath.get(path), path);
    }

    /** Returns the value of a key that the file omits. */
    Object absent(Section section, Property property) {
        String followed = property.key().follows();
        return followed.isEmpty() ? property.get(section.defaults()) : get(section, followed);
    }

    /** Returns the words that a key allows, or none if it allows any. */
    List<String> words(Property property) {
        return property.words();
    }

    /** Returns the defaults of a nested record. */
    Record defaults(Class<?> type) {
        return (Record) Property.defaults(type);
    }

    /** Checks or converts a value or an item of a list, while the file has no problem. */
    Object finish(Property property, Object value, Yaml node, String path) {
        return value;
    }

    @Override
    protected List<String> keys(Record record) {
        Stream<String> kind = record.getClass().isAnnotationPresent(Kind.class) ? Stream.of(Kind.KEY) : Stream.empty();
        return Stream.concat(kind, Property.of(record.getClass()).stream().map(Property::name))
                .toList();
    }

    @Override
    protected final Object component(RecordComponent component, Record record, Yaml.Mapping mapping, String parent) {
        return Property.of(component)
                .map(property -> get(new Section(record, mapping, parent), property))
                .orElseGet(() -> Records.get(component, record));
    }

    private Object get(Section section, String key) {
        List<Property> properties = Property.of(section.defaults().getClass());
        return get(
                section,
                properties.stream()
                        .filter(each -> each.name().equals(key))
                        .findFirst()
                        .orElseThrow());
    }

    private Object get(Section section, Property property) {
        String path = childPath(section.path(), property.name());
        Object value = valuesByPath.get(path);
        if (value == null) {
            Yaml.Field field = section.mapping().fields().get(property.name());
            value = field == null
                    ? attempt(section.mapping(), section.path(), () -> optional(section, property))
                    : attempt(field.value(), path, () -> present(section, property, field.value(), path));
            value = value == null ? property.get(section.defaults()) : value;
            valuesByPath.put(path, value);
        }
        return value;
    }

    /** Returns what is read from a node, or null if the file has a problem. */
    private @Nullable Object attempt(Yaml node, String path, Supplier<@Nullable Object> reader) {
        marksByPath.put(path, node.at());
        try {
            Object value = reader.get();
            return hasProblems() ? null : value;
        } catch (IllegalArgumentException invalid) {
            reject("", node.at(), path, String.valueOf(invalid.getMessage()));
            return null;
        }
    }

    private Object optional(Section section, Property property) {
        require(property.key().required().isEmpty(), property.key().required());
        return absent(section, property);
    }

    private @Nullable Object present(Section section, Property property, Yaml node, String path) {
        Class<?> type = property.component().getType();
        if (type == List.class) {
            return list(property, node, path);
        }
        if (type == Map.class) {
            return texts(property, mapping(node), path);
        }
        Object value = item(property, node, path);
        String followed = property.key().follows();
        if (!followed.isEmpty() && value instanceof Integer number && get(section, followed) instanceof Integer min) {
            require(number >= min, "at least " + min + ", the value of " + followed + ", found " + number);
        }
        return type == Optional.class ? Optional.ofNullable(value) : value;
    }

    private List<Object> list(Property property, Yaml node, String path) {
        boolean oneOrMore = property.key().oneOrMore();
        if (!(node instanceof Yaml.Sequence sequence)) {
            require(oneOrMore || YamlNode.isBlank(node), "a list");
            Object only = oneOrMore ? item(property, node, path) : null;
            return only == null ? List.of() : List.of(only);
        }
        require(!oneOrMore || !sequence.items().isEmpty(), "at least one " + (property.isNumber() ? "number" : "name"));
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
            Yaml item = sequence.items().get(i);
            String at = path + "[" + i + "]";
            Object value = attempt(item, at, () -> item(property, item, at));
            if (value instanceof String name
                    && items.contains(name)
                    && words(property).isEmpty()) {
                reject("", item.at(), at, "expected a name other than " + name + ", which is already in use");
            } else if (value != null) {
                items.add(value);
            }
        }
        return oneOrMore && !property.isNumber() ? items.stream().distinct().toList() : List.copyOf(items);
    }

    private Map<String, Object> texts(Property property, Yaml.Mapping mapping, String path) {
        Map<String, Object> texts = new TreeMap<>();
        mapping.fields().forEach((name, field) -> {
            Object text = attempt(field.value(), childPath(path, name), () -> scalar(property, field.value()));
            texts.put(name, text == null ? "" : text);
        });
        return texts;
    }

    private @Nullable Object item(Property property, Yaml node, String path) {
        Class<?> type = RegionLayout.formOf(property.itemType());
        Kinds kinds = type.getAnnotation(Kinds.class);
        Class<?> record = kinds == null ? type : kind(kinds, mapping(node), path);
        if (record == null) {
            return null;
        }
        boolean isNested = kinds != null || !Property.of(type).isEmpty();
        Object value = isNested ? bind(defaults(record), mapping(node), path) : scalar(property, node);
        return hasProblems() ? null : finish(property, value, node, path);
    }

    private @Nullable Class<?> kind(Kinds kinds, Yaml.Mapping mapping, String path) {
        List<String> names = Stream.of(kinds.value())
                .map(type -> type.getAnnotation(Kind.class).name())
                .toList();
        Yaml.Field field = mapping.fields().get(Kind.KEY);
        require(field != null || !kinds.byDefault().isEmpty(), "a kind: one of " + String.join(", ", names));
        Object name = field == null
                ? kinds.byDefault()
                : attempt(field.value(), childPath(path, Kind.KEY), () -> word(field.value(), names));
        return name == null ? null : kinds.value()[names.indexOf(name)];
    }

    private Object scalar(Property property, Yaml node) {
        List<String> words = words(property);
        String text = words.isEmpty() ? text(node, property.expected()) : word(node, words);
        return property.parse(text).orElseThrow(() -> expected(property.expected() + found(text)));
    }

    private static String word(Yaml node, List<String> allowed) {
        String what = "one of " + String.join(", ", allowed);
        String text = text(node, what);
        if (!allowed.contains(text)) {
            Optional<String> closest = ClosestWord.find(text, allowed, Math.max(1, text.length() / 2));
            throw expected(what
                    + found(text)
                    + closest.map("; did you mean \"%s\"?"::formatted).orElse(""));
        }
        return text;
    }

    private static String text(Yaml node, String what) {
        if (node instanceof Yaml.Scalar scalar && !scalar.text().isEmpty()) {
            return scalar.text();
        }
        throw expected(what);
    }

    /** A key without a value counts as an empty mapping. */
    static Yaml.Mapping mapping(Yaml node) {
        if (node instanceof Yaml.Mapping mapping) {
            return mapping;
        }
        require(YamlNode.isBlank(node), "keys and values");
        return new Yaml.Mapping(Map.of(), node.at());
    }

    static void require(boolean isValid, String what) {
        if (!isValid) {
            throw expected(what);
        }
    }

    static IllegalArgumentException expected(String what) {
        return new IllegalArgumentException("expected " + what);
    }

    static String found(String text) {
        return ", found \"" + text + "\"";
    }
}
