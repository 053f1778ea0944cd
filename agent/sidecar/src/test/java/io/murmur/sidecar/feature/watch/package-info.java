@NullMarked
package io.murmur.sidecar.feature.watch;

import org.jspecify.annotations.NullMarked;
