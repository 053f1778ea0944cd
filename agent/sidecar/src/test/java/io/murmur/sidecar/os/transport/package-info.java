@NullMarked
package io.murmur.sidecar.os.transport;

import org.jspecify.annotations.NullMarked;
