/** Writes of entries at a running agent, with their preconditions and trace contexts. */
@NullMarked
package io.murmur.sidecar.host.write;

import org.jspecify.annotations.NullMarked;
