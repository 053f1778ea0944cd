/** Commands for members, leaders and the tree. */
@NullMarked
package io.murmur.sidecar.cli.swarm;

import org.jspecify.annotations.NullMarked;
