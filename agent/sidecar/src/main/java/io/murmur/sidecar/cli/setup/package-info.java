/** {@code murmur init} and {@code murmur join}: the files of a secure swarm's agent, and its first start. */
@NullMarked
package io.murmur.sidecar.cli.setup;

import org.jspecify.annotations.NullMarked;
