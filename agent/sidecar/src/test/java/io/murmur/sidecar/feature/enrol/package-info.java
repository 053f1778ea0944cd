@NullMarked
package io.murmur.sidecar.feature.enrol;

import org.jspecify.annotations.NullMarked;
