@NullMarked
package io.murmur.sidecar.trust.authority;

import org.jspecify.annotations.NullMarked;
