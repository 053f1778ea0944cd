/** Tests of an agent's troubles. */
@NullMarked
package io.murmur.sidecar.os.health;

import org.jspecify.annotations.NullMarked;
