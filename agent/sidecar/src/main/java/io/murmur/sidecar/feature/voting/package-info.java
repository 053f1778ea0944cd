/** The HTTP API for questions and voters, and the publishing of passports and revocations. */
@NullMarked
package io.murmur.sidecar.feature.voting;

import org.jspecify.annotations.NullMarked;
