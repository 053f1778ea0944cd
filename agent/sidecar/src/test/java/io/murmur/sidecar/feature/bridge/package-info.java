@NullMarked
package io.murmur.sidecar.feature.bridge;

import org.jspecify.annotations.NullMarked;
