/**
 * An example of a state machine of one's own: an exchange with one order book for each symbol, traders that use it,
 * and an audit. It needs nothing but the ledger's public interface and an encoding.
 */
@NullMarked
package io.murmur.ledger.exchange;

import org.jspecify.annotations.NullMarked;
