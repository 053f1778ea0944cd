@NullMarked
package io.murmur.sidecar.census;

import org.jspecify.annotations.NullMarked;
