/** The commands for questions, voters and censuses. */
@NullMarked
package io.murmur.sidecar.cli.voting;

import org.jspecify.annotations.NullMarked;
