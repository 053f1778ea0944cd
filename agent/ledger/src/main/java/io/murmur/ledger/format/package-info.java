/** The one binary encoding of messages, log entries and files, and files that survive a crash. */
@NullMarked
package io.murmur.ledger.format;

import org.jspecify.annotations.NullMarked;
