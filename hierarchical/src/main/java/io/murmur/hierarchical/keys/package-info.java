/**
 * The decisions of a change of the swarm's keys. A key is only a number here: hosts keep the secrets, and encrypt.
 * {@link io.murmur.hierarchical.keys.KeyPlanner} states the invariants.
 */
@NullMarked
package io.murmur.hierarchical.keys;

import org.jspecify.annotations.NullMarked;
