package io.murmur.config;

/**
 * A value that overrides a setting of the file.
 *
 * @param source its origin, for error messages: an option such as {@code --join}, or an environment variable
 * @param text the unparsed value
 */
public record Setting(String source, String text) {}
