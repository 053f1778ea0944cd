/** Exchanges join tokens for passports and renews them, at the issuer and at the agent that enrols. */
@NullMarked
package io.murmur.sidecar.enrol;

import org.jspecify.annotations.NullMarked;
