/** The commands for the ledger and its locks. */
@NullMarked
package io.murmur.sidecar.cli.ledger;

import org.jspecify.annotations.NullMarked;
