/**
 * An example state machine: an exchange with order books, traders and an audit. It uses only the ledger's public API
 * and an encoding.
 */
@NullMarked
package io.murmur.ledger.exchange;

import org.jspecify.annotations.NullMarked;
