/** {@link io.murmur.ledger.node.LedgerNode} puts the parts together, founds or joins a ledger, and keeps it whole. */
@NullMarked
package io.murmur.ledger.node;

import org.jspecify.annotations.NullMarked;
