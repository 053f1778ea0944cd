@NullMarked
package io.murmur.sidecar.cli.team;

import org.jspecify.annotations.NullMarked;
