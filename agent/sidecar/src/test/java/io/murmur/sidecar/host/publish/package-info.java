@NullMarked
package io.murmur.sidecar.host.publish;

import org.jspecify.annotations.NullMarked;
