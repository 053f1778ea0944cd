@NullMarked
package io.murmur.sidecar.feature.dns;

import org.jspecify.annotations.NullMarked;
