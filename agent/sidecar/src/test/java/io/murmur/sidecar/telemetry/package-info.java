@NullMarked
package io.murmur.sidecar.telemetry;

import org.jspecify.annotations.NullMarked;
