/**
 * Extends values beyond their writer's group. {@link io.murmur.hierarchical.values.Values} is the entry point. It tells
 * gossip where to fetch large values and count replicas, and runs the {@code OwnerMonitor}, which detects that the owner
 * of expiring keys is gone.
 */
@NullMarked
package io.murmur.hierarchical.values;

import org.jspecify.annotations.NullMarked;
