/** Requests between agents, and TLS. One gRPC method shares Raft's port and TLS configuration. */
@NullMarked
package io.murmur.ledger.link;

import org.jspecify.annotations.NullMarked;
