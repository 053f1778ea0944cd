/**
 * An agent's group memberships, and the settings and events of the tree.
 * {@link io.murmur.hierarchical.group.LocalGroups} holds the memberships by level, and is the only way to join or leave
 * a group. Each {@link io.murmur.hierarchical.group.LocalGroup} hosts one group's election.
 */
@NullMarked
package io.murmur.hierarchical.group;

import org.jspecify.annotations.NullMarked;
