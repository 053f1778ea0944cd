@NullMarked
package io.murmur.sidecar.merging;

import org.jspecify.annotations.NullMarked;
