/** Exchanges join tokens for passports and renews them, at the issuer and at the agent that enrols. */
@NullMarked
package io.murmur.sidecar.feature.enrol;

import org.jspecify.annotations.NullMarked;
