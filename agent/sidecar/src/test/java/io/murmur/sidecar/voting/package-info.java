@NullMarked
package io.murmur.sidecar.voting;

import org.jspecify.annotations.NullMarked;
