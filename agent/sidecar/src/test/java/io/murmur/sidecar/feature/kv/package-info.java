@NullMarked
package io.murmur.sidecar.feature.kv;

import org.jspecify.annotations.NullMarked;
