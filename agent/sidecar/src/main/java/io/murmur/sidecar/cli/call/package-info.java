/** The command that makes calls. */
@NullMarked
package io.murmur.sidecar.cli.call;

import org.jspecify.annotations.NullMarked;
