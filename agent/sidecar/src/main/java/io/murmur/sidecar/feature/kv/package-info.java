/** The API for gossiped keys: reads, writes, batches, lists and proofs. */
@NullMarked
package io.murmur.sidecar.feature.kv;

import org.jspecify.annotations.NullMarked;
