/** The commands for questions, voters and the certificate authority. */
@NullMarked
package io.murmur.sidecar.cli.voting;

import org.jspecify.annotations.NullMarked;
