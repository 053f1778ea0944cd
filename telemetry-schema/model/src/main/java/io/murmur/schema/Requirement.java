package io.murmur.schema;

/** When a signal must have an attribute. */
public enum Requirement {
    /** Always. */
    REQUIRED,
    /** If the registry's condition is met. */
    CONDITIONALLY_REQUIRED,
    /** By default. */
    RECOMMENDED,
    /** Only if configured. */
    OPT_IN
}
