@NullMarked
package io.murmur.sidecar.trust.security;

import org.jspecify.annotations.NullMarked;
