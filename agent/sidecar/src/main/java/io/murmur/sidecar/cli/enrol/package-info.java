/** The commands for join tokens. */
@NullMarked
package io.murmur.sidecar.cli.enrol;

import org.jspecify.annotations.NullMarked;
