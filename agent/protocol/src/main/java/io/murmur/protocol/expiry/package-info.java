/**
 * Expiring keys, which have a TTL or last only as long as their owner.
 *
 * <p>An entry has no expiry field. The writer therefore adds a second
 * entry, an {@link io.murmur.protocol.expiry.ExpiryRecord}, under a key that it owns.
 * {@link io.murmur.protocol.expiry.ExpiryIndex} indexes these records so that readers can hide expired keys.
 * {@link io.murmur.protocol.expiry.KeyExpirer} tracks time and membership, and eventually deletes the keys.
 *
 * <p>In a tree, most owners are not in the roster. Each publishes a {@link io.murmur.protocol.expiry.Presence}, which
 * {@link io.murmur.protocol.expiry.OwnerLiveness} trusts until a notice declares the owner or its group gone.
 */
@NullMarked
package io.murmur.protocol.expiry;

import org.jspecify.annotations.NullMarked;
