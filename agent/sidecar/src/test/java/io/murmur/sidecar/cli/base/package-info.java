@NullMarked
package io.murmur.sidecar.cli.base;

import org.jspecify.annotations.NullMarked;
