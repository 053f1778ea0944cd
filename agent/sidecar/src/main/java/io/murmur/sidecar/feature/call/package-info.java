/** Calls: finding the callee, the workers that serve them, and their routes. The kernel keeps their promise. */
@NullMarked
package io.murmur.sidecar.feature.call;

import org.jspecify.annotations.NullMarked;
