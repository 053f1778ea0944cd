package io.murmur.sidecar.api.http;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Generates the JSON Schemas of the API's documents from their records and Javadoc. */
final class Schemas {
    private static final String SUFFIX = "Document";

    private final Comments comments = new Comments();
    private final Map<String, Object> generated = new TreeMap<>();

    /** Returns the name of a document in the manual. */
    static String name(Class<?> document) {
        String name = document.getSimpleName();
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    static boolean isRequired(RecordComponent field) {
        return !field.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** Returns the schemas of all referenced documents, by name. */
    Map<String, Object> all() {
        return generated;
    }

    /** Returns a reference to a document's schema, generating the schema on first use. */
    Map<String, Object> reference(Class<?> document) {
        String name = name(document);
        if (!generated.containsKey(name)) {
            generated.put(name, Map.of());
            generated.put(name, schema(document));
        }
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    private Map<String, Object> schema(Class<?> document) {
        List<String> required = new ArrayList<>();
        Map<String, Object> fields = Ordered.map();
        for (RecordComponent field : document.getRecordComponents()) {
            if (isRequired(field)) {
                required.add(field.getName());
            }
            Map<String, Object> schema = Ordered.map();
            schema.putAll(of(field.getGenericType()));
            schema.put("description", comments.of(document, field.getName()));
            fields.put(field.getName(), schema);
        }
        return Ordered.map(
                "description", comments.of(document), "type", "object", "required", required, "properties", fields);
    }

    private Map<String, Object> of(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return Ordered.map("type", "array", "items", of(list.getActualTypeArguments()[0]));
        }
        if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
            return Ordered.map("type", "object", "additionalProperties", Map.of("type", "string"));
        }
        if (type instanceof Class<?> document && document.isRecord()) {
            return reference(document);
        }
        return switch (type.getTypeName()) {
            case "java.lang.String" -> Map.of("type", "string");
            case "boolean", "java.lang.Boolean" -> Map.of("type", "boolean");
            case "int", "java.lang.Integer" -> Ordered.map("type", "integer", "format", "int32");
            case "long", "java.lang.Long" -> Ordered.map("type", "integer", "format", "int64");
            case "java.math.BigDecimal" -> Map.of("type", "number");
            case "java.math.BigInteger" -> Map.of("type", "integer");
            case "double", "java.lang.Double" -> Ordered.map("type", "number", "format", "double");
            default -> throw new AssertionError("no document has fields of " + type);
        };
    }
}
