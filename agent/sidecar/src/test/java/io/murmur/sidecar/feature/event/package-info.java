@NullMarked
package io.murmur.sidecar.feature.event;

import org.jspecify.annotations.NullMarked;
