@NullMarked
package io.murmur.sidecar.event;

import org.jspecify.annotations.NullMarked;
