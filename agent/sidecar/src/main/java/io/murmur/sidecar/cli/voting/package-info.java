/** The commands for questions, voters and the authority. */
@NullMarked
package io.murmur.sidecar.cli.voting;

import org.jspecify.annotations.NullMarked;
