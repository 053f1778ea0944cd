/**
 * Extends values beyond their writer's group. {@link io.murmur.hierarchical.query.values.Values} is the entry point. It picks
 * the agents that serve large values and count as replicas, and runs the {@code OwnerMonitor}, which detects that
 * the owner of expiring keys is gone.
 */
@NullMarked
package io.murmur.hierarchical.query.values;

import org.jspecify.annotations.NullMarked;
