/** Layer 3: one agent on one event loop, with its store. It knows no feature. */
@NullMarked
package io.murmur.sidecar.host;

import org.jspecify.annotations.NullMarked;
