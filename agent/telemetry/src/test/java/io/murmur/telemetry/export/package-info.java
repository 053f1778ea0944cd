@NullMarked
package io.murmur.telemetry.export;

import org.jspecify.annotations.NullMarked;
