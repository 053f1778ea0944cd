/** The client side of the ledger: routing, batching, retries and two-phase commit. */
@NullMarked
package io.murmur.ledger.request;

import org.jspecify.annotations.NullMarked;
