/** The command that shows traces. */
@NullMarked
package io.murmur.sidecar.cli.trace;

import org.jspecify.annotations.NullMarked;
