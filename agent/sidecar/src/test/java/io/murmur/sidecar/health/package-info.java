/** Tests of an agent's troubles. */
@NullMarked
package io.murmur.sidecar.health;

import org.jspecify.annotations.NullMarked;
