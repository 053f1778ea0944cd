/** Commands for entries, the keys that gossip replicates. */
@NullMarked
package io.murmur.sidecar.cli.kv;

import org.jspecify.annotations.NullMarked;
