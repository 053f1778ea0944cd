/** Signed proofs of gossiped keys: their format, and the rules by which a stranger verifies one. */
@NullMarked
package io.murmur.sidecar.trust.proof;

import org.jspecify.annotations.NullMarked;
