/** Layer 1: processes, sockets, clocks and the health of the machine. */
@NullMarked
package io.murmur.sidecar.os;

import org.jspecify.annotations.NullMarked;
