@NullMarked
package io.murmur.sidecar.feature.telemetry;

import org.jspecify.annotations.NullMarked;
