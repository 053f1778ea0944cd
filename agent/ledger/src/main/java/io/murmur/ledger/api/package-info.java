/**
 * What users of the ledger see: {@link io.murmur.ledger.api.Ledger}, its values, and what it needs of its agent.
 * Nothing here loads Raft.
 */
@NullMarked
package io.murmur.ledger.api;

import org.jspecify.annotations.NullMarked;
