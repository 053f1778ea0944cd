/** Views of the swarm: members, counts, the tree, leaders and patterns. */
@NullMarked
package io.murmur.sidecar.swarm;

import org.jspecify.annotations.NullMarked;
