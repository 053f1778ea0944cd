/**
 * The service index: lookups that stay current. {@link io.murmur.hierarchical.query.index.ServiceIndex} is the entry point.
 *
 * <p>There is one mechanism: a leader keeps a {@code Publication} of a {@code Topic}, and other agents hold a
 * {@code Subscription} to it. {@code Names} uses it to learn which services exist below each child of a unit. A
 * {@code Resolver} uses it to collect the instances of one service up the tree, and to pass the result down. All state
 * is created on demand, and expires.
 */
@NullMarked
package io.murmur.hierarchical.query.index;

import org.jspecify.annotations.NullMarked;
