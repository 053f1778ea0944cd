/** Voter sets, their weights, and passports. */
@NullMarked
package io.murmur.hierarchical.voting.epoch;

import org.jspecify.annotations.NullMarked;
