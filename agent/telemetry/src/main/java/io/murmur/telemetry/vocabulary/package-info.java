/** Maps kernel events to the names of the telemetry registry. */
@NullMarked
package io.murmur.telemetry.vocabulary;

import org.jspecify.annotations.NullMarked;
