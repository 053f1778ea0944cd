@NullMarked
package io.murmur.telemetry.rollup;

import org.jspecify.annotations.NullMarked;
