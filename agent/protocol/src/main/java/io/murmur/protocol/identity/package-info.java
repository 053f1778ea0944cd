/**
 * Who belongs to the swarm: the passports and revocations that its authority signs, and the interfaces through which a
 * host signs and verifies. Start with {@link io.murmur.protocol.identity.Passport}.
 */
@NullMarked
package io.murmur.protocol.identity;

import org.jspecify.annotations.NullMarked;
