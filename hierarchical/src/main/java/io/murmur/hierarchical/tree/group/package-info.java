/**
 * An agent's group memberships, and the settings and events of the tree.
 * {@link io.murmur.hierarchical.tree.group.LocalGroups} holds the memberships by level, and is the only way to join or leave
 * a group. Each {@link io.murmur.hierarchical.tree.group.LocalGroup} hosts one group's election.
 */
@NullMarked
package io.murmur.hierarchical.tree.group;

import org.jspecify.annotations.NullMarked;
