@NullMarked
package io.murmur.sidecar.cli.ledger;

import org.jspecify.annotations.NullMarked;
