/**
 * Adds up the agents' own metrics in the tree, so that only leaders export them. Start with
 * {@link io.murmur.hierarchical.query.rollup.Rollup}.
 *
 * <p>The tree's own reports cannot carry the metrics. Such a report replaces the one before and may be lost, whereas an
 * increment must be added exactly once, also when its recipient crashes.
 */
@NullMarked
package io.murmur.hierarchical.query.rollup;

import org.jspecify.annotations.NullMarked;
