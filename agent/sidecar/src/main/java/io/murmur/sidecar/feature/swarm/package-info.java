/** The API for the swarm itself: members, counts, the tree, leaders and patterns. */
@NullMarked
package io.murmur.sidecar.feature.swarm;

import org.jspecify.annotations.NullMarked;
