/** The OpenTelemetry SDK pipeline and its exporters. */
@NullMarked
package io.murmur.telemetry.export;

import org.jspecify.annotations.NullMarked;
