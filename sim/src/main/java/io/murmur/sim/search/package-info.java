/**
 * The random search. {@link io.murmur.sim.search.RandomScenario} draws a scenario from a seed, and
 * {@link io.murmur.sim.search.Search} runs many of them.
 */
@NullMarked
package io.murmur.sim.search;

import org.jspecify.annotations.NullMarked;
