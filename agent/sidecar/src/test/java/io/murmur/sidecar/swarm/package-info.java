@NullMarked
package io.murmur.sidecar.swarm;

import org.jspecify.annotations.NullMarked;
