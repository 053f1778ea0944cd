/** The commands {@code murmur ledger} and {@code murmur lock}. */
@NullMarked
package io.murmur.sidecar.cli.ledger;

import org.jspecify.annotations.NullMarked;
