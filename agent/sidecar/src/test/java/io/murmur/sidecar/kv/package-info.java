@NullMarked
package io.murmur.sidecar.kv;

import org.jspecify.annotations.NullMarked;
