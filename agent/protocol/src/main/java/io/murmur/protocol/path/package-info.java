/** Finds the address at which other agents reach this one, and relays datagrams where there is no direct path. */
@NullMarked
package io.murmur.protocol.path;

import org.jspecify.annotations.NullMarked;
