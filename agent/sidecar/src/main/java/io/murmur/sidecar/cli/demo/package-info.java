/** {@code murmur dev} and the demos, which run a small swarm of real agents in one process. */
@NullMarked
package io.murmur.sidecar.cli.demo;

import org.jspecify.annotations.NullMarked;
