@NullMarked
package io.murmur.sidecar.cli.setup;

import org.jspecify.annotations.NullMarked;
