@NullMarked
package io.murmur.sidecar.legacy;

import org.jspecify.annotations.NullMarked;
