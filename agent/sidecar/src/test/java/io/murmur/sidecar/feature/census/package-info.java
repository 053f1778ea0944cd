@NullMarked
package io.murmur.sidecar.feature.census;

import org.jspecify.annotations.NullMarked;
