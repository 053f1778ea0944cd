/** The binary encoding of messages, log entries and files, and crash-safe file writes. */
@NullMarked
package io.murmur.ledger.format;

import org.jspecify.annotations.NullMarked;
