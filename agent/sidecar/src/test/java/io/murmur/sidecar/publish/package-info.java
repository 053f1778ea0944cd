@NullMarked
package io.murmur.sidecar.publish;

import org.jspecify.annotations.NullMarked;
