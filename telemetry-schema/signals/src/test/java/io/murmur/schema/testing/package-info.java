/**
 * Checks emitted telemetry in any module's tests. Register {@link io.murmur.schema.testing.LiveCheck} and pass its
 * OpenTelemetry to the code under test. The test fails if a signal, attribute, value or unit is not in the registry.
 */
@NullMarked
package io.murmur.schema.testing;

import org.jspecify.annotations.NullMarked;
