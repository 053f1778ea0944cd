@NullMarked
package io.murmur.sidecar.feature.trace;

import org.jspecify.annotations.NullMarked;
