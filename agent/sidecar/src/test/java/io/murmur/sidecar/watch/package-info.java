@NullMarked
package io.murmur.sidecar.watch;

import org.jspecify.annotations.NullMarked;
