/**
 * Ledger bootstrap, replica supervision and membership changes. Start with {@link io.murmur.ledger.node.LedgerNode},
 * which wires the components together.
 */
@NullMarked
package io.murmur.ledger.node;

import org.jspecify.annotations.NullMarked;
