/** How agents talk beside Raft's own messages: one gRPC method on the same port, under the same TLS. */
@NullMarked
package io.murmur.ledger.link;

import org.jspecify.annotations.NullMarked;
