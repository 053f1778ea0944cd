@NullMarked
package io.murmur.sidecar.feature.gateway;

import org.jspecify.annotations.NullMarked;
