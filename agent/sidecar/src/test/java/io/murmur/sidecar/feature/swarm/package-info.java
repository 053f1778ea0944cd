@NullMarked
package io.murmur.sidecar.feature.swarm;

import org.jspecify.annotations.NullMarked;
