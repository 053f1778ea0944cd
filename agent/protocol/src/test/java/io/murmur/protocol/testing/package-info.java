/**
 * Test fixtures: a recording host, and a small single-threaded swarm with a virtual clock. Other modules use them too.
 */
@NullMarked
package io.murmur.protocol.testing;

import org.jspecify.annotations.NullMarked;
