@NullMarked
package io.murmur.sidecar.host.node;

import org.jspecify.annotations.NullMarked;
