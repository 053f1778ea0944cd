/**
 * An agent's settings and their reader. {@link io.murmur.config.Config} has a record for each section.
 * {@link io.murmur.config.ConfigReader} fills them from YAML, the environment and options, rejects unknown keys, and
 * reports each problem with its line.
 */
@NullMarked
package io.murmur.config;

import org.jspecify.annotations.NullMarked;
