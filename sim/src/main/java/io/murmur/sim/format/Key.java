package io.murmur.sim.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a record component a key of scenario files. On an annotation type, it declares a key that several records
 * share. The limits of a list or an {@code Optional} apply to its items.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.ANNOTATION_TYPE})
public @interface Key {
    int AGENTS_MAX = 1 << 24;
    int ROUNDS_MAX = 1_000_000;

    /** How a file states a number. */
    enum Unit {
        /** As the record has it. */
        PLAIN,
        /** In milliseconds, where the record has nanoseconds. */
        MILLIS,
        /** As a duration such as {@code 1.5s}, where the record has nanoseconds. {@link Key#max} is in seconds. */
        DURATION
    }

    /** What the key means, for the user. */
    String value() default "";

    /** The name in a file, if it is not the component's. */
    String name() default "";

    /** The default as a file would state it, if it is not 0, false or empty. */
    String byDefault() default "";

    /** An earlier key whose value is this key's default and minimum. */
    String follows() default "";

    /** If the key must be present, what the error says is expected. */
    String required() default "";

    long min() default 0;

    /** 0 stands for the largest {@code int}, or for 1 if the component is a {@code double}. */
    long max() default 0;

    Unit unit() default Unit.PLAIN;

    /** The allowed words, if they are not the constants of an enum, in lower case. */
    String[] words() default {};

    /** Whether the constants of an enum have hyphens instead of underscores. */
    boolean hyphens() default false;

    /** Whether a list needs an item, and a single one needs no brackets. */
    boolean oneOrMore() default false;

    /** Whether the key is written even if it has its default. */
    boolean alwaysWritten() default false;

    /** Describes a default that is not a literal. */
    String shownDefault() default "";

    /** Describes the allowed values, if the type and the limits do not. */
    String range() default "";

    /** As {@link #range}, but too obvious for {@code --print-scenario}. Only the manual shows it. */
    String form() default "";

    /** A valid value, which is shown if the default is not a literal. */
    String example() default "";
}
