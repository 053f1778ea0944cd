/** Signs proofs, collects them from several agents, and reports what a verified proof says. */
@NullMarked
package io.murmur.sidecar.feature.proof;

import org.jspecify.annotations.NullMarked;
