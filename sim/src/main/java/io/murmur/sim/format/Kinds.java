package io.murmur.sim.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks an interface whose mappings select one of its records by the key {@code kind}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Kinds {
    /** The records, each with a {@link Kind}, in the order of the manual. */
    Class<? extends Record>[] value();

    /** The kind of a mapping that names none; empty if it must. */
    String byDefault() default "";
}
