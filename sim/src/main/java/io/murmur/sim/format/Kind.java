package io.murmur.sim.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names and describes a record that is one of the {@link Kinds} of an interface. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Kind {
    /** The key that selects a kind. */
    String KEY = "kind";

    String name();

    String meaning() default "";

    /** Valid keys and values, without braces and the kind. */
    String example() default "";
}
