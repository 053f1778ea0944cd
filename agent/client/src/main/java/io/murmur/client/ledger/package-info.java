/** The keys and transactions of the ledger, a linearizable key-value store. */
@NullMarked
package io.murmur.client.ledger;

import org.jspecify.annotations.NullMarked;
