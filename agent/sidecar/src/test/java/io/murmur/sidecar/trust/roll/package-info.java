@NullMarked
package io.murmur.sidecar.trust.roll;

import org.jspecify.annotations.NullMarked;
