/** Questions, voters, passports and revocations. */
@NullMarked
package io.murmur.sidecar.voting;

import org.jspecify.annotations.NullMarked;
