/** The ledger's public API. Start with {@link io.murmur.ledger.api.Ledger}. Nothing here loads Raft classes. */
@NullMarked
package io.murmur.ledger.api;

import org.jspecify.annotations.NullMarked;
