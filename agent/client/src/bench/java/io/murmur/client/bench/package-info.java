/** Benchmarks of calls between installed agents. */
@NullMarked
package io.murmur.client.bench;

import org.jspecify.annotations.NullMarked;
