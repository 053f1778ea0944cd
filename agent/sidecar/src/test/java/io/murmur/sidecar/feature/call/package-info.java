@NullMarked
package io.murmur.sidecar.feature.call;

import org.jspecify.annotations.NullMarked;
