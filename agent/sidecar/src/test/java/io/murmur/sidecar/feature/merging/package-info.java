@NullMarked
package io.murmur.sidecar.feature.merging;

import org.jspecify.annotations.NullMarked;
