/** Layer 2: keys, encryption, passports and access control. */
@NullMarked
package io.murmur.sidecar.trust;

import org.jspecify.annotations.NullMarked;
