@NullMarked
package io.murmur.sidecar.feature.log;

import org.jspecify.annotations.NullMarked;
