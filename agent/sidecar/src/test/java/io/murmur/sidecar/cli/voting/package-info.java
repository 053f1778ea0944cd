@NullMarked
package io.murmur.sidecar.cli.voting;

import org.jspecify.annotations.NullMarked;
