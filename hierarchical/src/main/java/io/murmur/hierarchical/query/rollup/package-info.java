/**
 * Adds up the agents' own metrics in the tree, so that only leaders export them. Start with
 * {@link io.murmur.hierarchical.query.rollup.Rollup}.
 */
@NullMarked
package io.murmur.hierarchical.query.rollup;

import org.jspecify.annotations.NullMarked;
