@NullMarked
package io.murmur.telemetry.recent;

import org.jspecify.annotations.NullMarked;
