/** The locks and semaphores of the ledger. */
@NullMarked
package io.murmur.client.lock;

import org.jspecify.annotations.NullMarked;
