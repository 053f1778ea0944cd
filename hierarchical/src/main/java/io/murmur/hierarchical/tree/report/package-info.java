/**
 * Reports to leaders, directory synchronisation and aggregation. {@link io.murmur.hierarchical.tree.report.Reports} sends
 * and receives reports, {@link io.murmur.hierarchical.tree.report.Summaries} aggregates them, and
 * {@link io.murmur.hierarchical.tree.report.DirectorySync} keeps an agent's view of the units above it current.
 * {@link io.murmur.hierarchical.tree.report.SwarmCount} queries the top of the tree for the swarm's size.
 */
@NullMarked
package io.murmur.hierarchical.tree.report;

import org.jspecify.annotations.NullMarked;
