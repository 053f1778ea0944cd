@NullMarked
package io.murmur.sidecar.feature.voting;

import org.jspecify.annotations.NullMarked;
