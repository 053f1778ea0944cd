/** Test fixtures: a deterministic network in virtual time, and single agents with scripted peers. */
@NullMarked
package io.murmur.hierarchical.testing;

import org.jspecify.annotations.NullMarked;
