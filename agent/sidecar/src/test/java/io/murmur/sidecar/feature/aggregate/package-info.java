@NullMarked
package io.murmur.sidecar.feature.aggregate;

import org.jspecify.annotations.NullMarked;
