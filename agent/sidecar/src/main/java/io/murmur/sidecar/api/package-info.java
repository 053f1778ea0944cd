/** Layer 4: the HTTP server, and the interface through which a feature plugs into the sidecar. */
@NullMarked
package io.murmur.sidecar.api;

import org.jspecify.annotations.NullMarked;
