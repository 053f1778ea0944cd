@NullMarked
package io.murmur.sidecar.enrol;

import org.jspecify.annotations.NullMarked;
