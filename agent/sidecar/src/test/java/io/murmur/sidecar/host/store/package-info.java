@NullMarked
package io.murmur.sidecar.host.store;

import org.jspecify.annotations.NullMarked;
