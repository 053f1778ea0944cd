package io.murmur.schema.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Reads the fields of one mapping by name, and reports missing, mistyped and unknown fields as problems. */
final class Fields {
    private final Tree.Mapping mapping;
    private final List<RegistryProblem> problems;

    private Fields(Tree.Mapping mapping, List<RegistryProblem> problems) {
        this.mapping = mapping;
        this.problems = problems;
    }

    /**
     * Returns the fields of a node, reporting any that are not in {@code known}. A node that is not a mapping has none.
     */
    static Fields of(Tree node, List<RegistryProblem> problems, String... known) {
        if (!(node instanceof Tree.Mapping mapping)) {
            problems.add(new RegistryProblem(node.place(), "expected fields, one of " + String.join(", ", known)));
            return new Fields(new Tree.Mapping(node.place(), java.util.Map.of()), problems);
        }
        Set<String> names = Set.of(known);
        mapping.fields().forEach((name, value) -> {
            if (!names.contains(name)) {
                problems.add(new RegistryProblem(
                        value.place(), "unknown field '" + name + "', expected one of " + String.join(", ", known)));
            }
        });
        return new Fields(mapping, problems);
    }

    Place place() {
        return mapping.place();
    }

    boolean has(String name) {
        return mapping.fields().containsKey(name);
    }

    /** Returns a field's node. If it is missing, reports a problem and returns the mapping itself. */
    Tree node(String name) {
        Tree value = mapping.fields().get(name);
        if (value == null) {
            problems.add(new RegistryProblem(place(), "'" + name + "' is missing"));
            return mapping;
        }
        return value;
    }

    /** Returns a required string field. */
    String text(String name) {
        if (!has(name)) {
            problems.add(new RegistryProblem(place(), "'" + name + "' is missing"));
            return "";
        }
        return text(name, "");
    }

    /** Returns an optional string field. */
    String text(String name, String otherwise) {
        Tree value = mapping.fields().get(name);
        if (value == null) {
            return otherwise;
        }
        if (value instanceof Tree.Scalar scalar && !scalar.text().isEmpty()) {
            return scalar.text();
        }
        problems.add(new RegistryProblem(value.place(), "'" + name + "' must be a string"));
        return otherwise;
    }

    /** Returns a string field that must be one of {@code choices}. */
    String choice(String name, List<String> choices) {
        String text = text(name);
        if (!text.isEmpty() && !choices.contains(text)) {
            problems.add(new RegistryProblem(
                    node(name).place(),
                    "'" + name + "' is '" + text + "', expected one of " + String.join(", ", choices)));
        }
        return text;
    }

    /** Returns the items of a list field, or none if it is absent. */
    <T> List<T> list(String name, Function<Tree, T> item) {
        Tree value = mapping.fields().get(name);
        List<T> items = new ArrayList<>();
        switch (value) {
            case null -> {}
            case Tree.Sequence sequence -> sequence.items().forEach(node -> items.add(item.apply(node)));
            case Tree.Mapping other ->
                problems.add(new RegistryProblem(other.place(), "'" + name + "' must be a list"));
            case Tree.Scalar other -> problems.add(new RegistryProblem(other.place(), "'" + name + "' must be a list"));
        }
        return List.copyOf(items);
    }
}
