@NullMarked
package io.murmur.sidecar.cli.kv;

import org.jspecify.annotations.NullMarked;
