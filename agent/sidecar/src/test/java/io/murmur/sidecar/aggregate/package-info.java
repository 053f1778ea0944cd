@NullMarked
package io.murmur.sidecar.aggregate;

import org.jspecify.annotations.NullMarked;
