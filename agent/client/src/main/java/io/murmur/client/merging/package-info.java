/**
 * Values that merge concurrent changes: counters, sets, maps, maxima and minima. A read is local: it includes every
 * change that the same agent has acknowledged, and may lack recent ones of other agents.
 */
@NullMarked
package io.murmur.client.merging;

import org.jspecify.annotations.NullMarked;
