@NullMarked
package io.murmur.sidecar.roll;

import org.jspecify.annotations.NullMarked;
