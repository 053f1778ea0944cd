@NullMarked
package io.murmur.sidecar.cli.authority;

import org.jspecify.annotations.NullMarked;
