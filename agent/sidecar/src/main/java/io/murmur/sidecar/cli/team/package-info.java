/** The tunnel of a team's job, and the commands that show and stop jobs. */
@NullMarked
package io.murmur.sidecar.cli.team;

import org.jspecify.annotations.NullMarked;
