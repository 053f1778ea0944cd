/** Swarms whose agents differ in release or topology. */
@NullMarked
package io.murmur.sidecar.upgrade;

import org.jspecify.annotations.NullMarked;
