package io.murmur.program;

import org.jspecify.annotations.Nullable;

/**
 * The new value of a watched key.
 *
 * @param value null if the key was deleted or has expired
 * @param writer the id of the agent that last wrote the key
 */
public record Change(Scope scope, String key, @Nullable String value, String writer) {}
