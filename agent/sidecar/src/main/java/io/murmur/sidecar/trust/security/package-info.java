/**
 * Encryption, keys and signatures. {@link io.murmur.sidecar.trust.security.Envelope} encrypts every datagram with a key from
 * the swarm's {@link io.murmur.sidecar.trust.security.Keyring}, so only members can read or send one.
 * {@link io.murmur.sidecar.trust.security.OwnerKey} signs an agent's entries, so no member can write in another's name.
 */
@NullMarked
package io.murmur.sidecar.trust.security;

import org.jspecify.annotations.NullMarked;
