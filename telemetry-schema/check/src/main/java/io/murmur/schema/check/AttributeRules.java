package io.murmur.schema.check;

import io.murmur.schema.Attribute;
import io.murmur.schema.Stability;
import io.opentelemetry.api.common.AttributeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Validates one attribute of a sample. */
final class AttributeRules {
    private static final String KEY = "attribute_key";
    /** OpenTelemetry allows this namespace on any span, so the imported definitions do not list it. */
    private static final String GENERAL = "enduser.";

    private final Declarations declared;
    private final NameRules names;

    AttributeRules(Declarations declared) {
        this.declared = declared;
        this.names = new NameRules(declared.attributes());
    }

    List<Finding> check(Sample.Attribute emitted, Subject subject) {
        List<Finding> findings = new ArrayList<>();
        String name = emitted.name();
        Attribute attribute = declared.attribute(name);
        if (attribute == null) {
            String message = "Attribute '%s' does not exist in the registry.".formatted(name);
            findings.add(subject.finding(FindingId.MISSING_ATTRIBUTE, message, Map.of(KEY, name)));
        } else {
            if (!subject.declares(attribute) && !("span".equals(subject.type()) && name.startsWith(GENERAL))) {
                String message = "Attribute '%s' is not declared here.".formatted(name);
                findings.add(subject.finding(FindingId.ATTRIBUTE_NOT_DECLARED, message, Map.of(KEY, name)));
            }
            stability(attribute, subject, findings);
            type(attribute, emitted, subject, findings);
            value(attribute, emitted, subject, findings);
        }
        findings.addAll(names.attribute(name, subject));
        return List.copyOf(findings);
    }

    private static void stability(Attribute attribute, Subject subject, List<Finding> findings) {
        if (attribute.stability() != Stability.STABLE) {
            String stability = attribute.stability().value();
            findings.add(subject.finding(
                    FindingId.NOT_STABLE,
                    "Attribute '%s' is not stable; stability = %s.".formatted(attribute.name(), stability),
                    Map.of(KEY, attribute.name(), "stability", stability)));
        }
    }

    private static void type(Attribute attribute, Sample.Attribute emitted, Subject subject, List<Finding> findings) {
        String type = emitted.type();
        if (type == null) {
            return;
        }
        if (!attribute.values().isEmpty()) {
            if (!type.equals("string") && !type.equals("int")) {
                findings.add(subject.finding(
                        FindingId.TYPE_MISMATCH,
                        "Enum attribute '%s' has type '%s'. Enum value type should be 'string' or 'int'."
                                .formatted(emitted.name(), type),
                        Map.of(KEY, emitted.name(), "attribute_type", type)));
            }
            return;
        }
        String expected = type(attribute.key().getType());
        // Some emitters write an integral value of a double attribute as an int.
        boolean whole = expected.equals(type.replace("int", "double"));
        if (!expected.equals(type) && !expected.equals("any") && !whole) {
            findings.add(subject.finding(
                    FindingId.TYPE_MISMATCH,
                    "Attribute '%s' has type '%s'. Type should be '%s'.".formatted(emitted.name(), type, expected),
                    Map.of(KEY, emitted.name(), "attribute_type", type, "expected", expected)));
        }
    }

    /**
     * Checks an enum value. This registry's enums are closed. Weaver treats all enums as open, so {@code .weaver.toml}
     * raises its level to match.
     */
    private void value(Attribute attribute, Sample.Attribute emitted, Subject subject, List<Finding> findings) {
        Object value = emitted.value();
        boolean scalar = value instanceof String || value instanceof Long;
        if (!attribute.values().isEmpty() && scalar && !attribute.values().contains(value)) {
            boolean own = declared.schema().owns(attribute.name());
            findings.add(subject.finding(
                    FindingId.UNDEFINED_ENUM_VARIANT,
                    own ? Level.VIOLATION : FindingId.UNDEFINED_ENUM_VARIANT.level(),
                    "Enum attribute '%s' has value '%s' which is not documented.".formatted(emitted.name(), value),
                    Map.of(KEY, emitted.name(), "attribute_value", Objects.requireNonNull(value))));
        }
    }

    /** Returns the registry's name for a type. */
    private static String type(AttributeType type) {
        return switch (type) {
            case STRING -> "string";
            case LONG -> "int";
            case DOUBLE -> "double";
            case BOOLEAN -> "boolean";
            case STRING_ARRAY -> "string[]";
            case LONG_ARRAY -> "int[]";
            case DOUBLE_ARRAY -> "double[]";
            case BOOLEAN_ARRAY -> "boolean[]";
            case VALUE -> "any";
        };
    }
}
