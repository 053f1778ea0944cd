@NullMarked
package io.murmur.telemetry.trace;

import org.jspecify.annotations.NullMarked;
