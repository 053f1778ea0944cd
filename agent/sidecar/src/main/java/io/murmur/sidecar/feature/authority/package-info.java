/**
 * Replaces the swarm's authority while the agents run.
 *
 * <p>An agent trusts an ordered list of keys, of which the first is the current one. Only that one can sign the {@code
 * AuthorityPlan} that changes the list, so a key that is no longer first can order nothing. The new key signs the same
 * revocations, passports and epochs again, so their hashes and meaning stay.
 */
@NullMarked
package io.murmur.sidecar.feature.authority;

import org.jspecify.annotations.NullMarked;
