/**
 * Application events and queries. Both are replicated as entries. Each agent writes them to a small ring of keys, which
 * bounds their number and leaves no tombstones.
 */
@NullMarked
package io.murmur.protocol.event;

import org.jspecify.annotations.NullMarked;
