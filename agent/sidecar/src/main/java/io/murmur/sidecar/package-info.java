/** The deployed agent: sockets, disks, clocks and keys around the protocol kernels. It makes no protocol decisions. */
@NullMarked
package io.murmur.sidecar;

import org.jspecify.annotations.NullMarked;
