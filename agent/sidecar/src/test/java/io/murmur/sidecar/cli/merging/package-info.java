@NullMarked
package io.murmur.sidecar.cli.merging;

import org.jspecify.annotations.NullMarked;
