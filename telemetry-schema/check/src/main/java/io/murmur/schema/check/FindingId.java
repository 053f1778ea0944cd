package io.murmur.schema.check;

import static io.murmur.schema.check.Level.IMPROVEMENT;
import static io.murmur.schema.check.Level.INFORMATION;
import static io.murmur.schema.check.Level.VIOLATION;

import java.util.Locale;

/** The kinds of findings: those of Weaver's live-check, plus two of our own. */
public enum FindingId {
    /** The metric is not declared. */
    MISSING_METRIC(VIOLATION),
    /** The event is not declared. */
    MISSING_EVENT(VIOLATION),
    /** No span with this name and kind is declared. Not in Weaver, which does not look up spans. */
    MISSING_SPAN(VIOLATION),
    /** The attribute is not defined. */
    MISSING_ATTRIBUTE(VIOLATION),
    /** The attribute is defined, but not for this signal. Not in Weaver, which allows any attribute on any signal. */
    ATTRIBUTE_NOT_DECLARED(VIOLATION),
    /** The value has the wrong type. */
    TYPE_MISMATCH(VIOLATION),
    /** The value is not a member of the enum. */
    UNDEFINED_ENUM_VARIANT(INFORMATION),
    /** The metric has the wrong instrument or value type. */
    UNEXPECTED_INSTRUMENT(VIOLATION),
    UNIT_MISMATCH(VIOLATION),
    /** The declaration may still change. */
    NOT_STABLE(IMPROVEMENT),

    REQUIRED_ATTRIBUTE_NOT_PRESENT(VIOLATION),
    CONDITIONALLY_REQUIRED_ATTRIBUTE_NOT_PRESENT(INFORMATION),
    RECOMMENDED_ATTRIBUTE_NOT_PRESENT(IMPROVEMENT),
    OPT_IN_ATTRIBUTE_NOT_PRESENT(INFORMATION),

    /** The resource lacks an entity's required attribute. */
    ENTITY_REQUIRED_ATTRIBUTE_NOT_PRESENT(VIOLATION),
    ENTITY_CONDITIONALLY_REQUIRED_ATTRIBUTE_NOT_PRESENT(INFORMATION),
    ENTITY_RECOMMENDED_ATTRIBUTE_NOT_PRESENT(IMPROVEMENT),
    ENTITY_OPT_IN_ATTRIBUTE_NOT_PRESENT(INFORMATION),
    /** The resource matches none of the signal's associated entities. */
    ENTITY_ASSOCIATION_NOT_SATISFIED(VIOLATION),

    /** An attribute name has no dot. */
    MISSING_NAMESPACE(IMPROVEMENT),
    /** An attribute or metric name violates the naming rules. */
    INVALID_FORMAT(VIOLATION),
    /** An attribute's namespace is itself an attribute. */
    ILLEGAL_NAMESPACE(VIOLATION),
    /** An undefined attribute uses an existing namespace. */
    EXTENDS_NAMESPACE(INFORMATION);

    private final Level level;

    FindingId(Level level) {
        this.level = level;
    }

    /** Returns the default level, which an individual finding may override. */
    public Level level() {
        return level;
    }

    /** Returns the name used in reports. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }
}
