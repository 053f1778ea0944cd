/**
 * Reads, validates and compares registries of signals.
 *
 * <p>{@link io.murmur.schema.registry.Tree} parses YAML with line numbers, and
 * {@link io.murmur.schema.registry.RegistryReader} converts it to {@link io.murmur.schema.registry.Definition}s.
 * {@link io.murmur.schema.registry.Resolver} resolves their references, locally or in OpenTelemetry's conventions.
 * {@link io.murmur.schema.registry.Rules} checks names, and {@link io.murmur.schema.registry.Comparison} finds breaking
 * changes. Each error is a {@link io.murmur.schema.registry.RegistryProblem} with a file and line, and fails the build.
 */
@NullMarked
package io.murmur.schema.registry;

import org.jspecify.annotations.NullMarked;
