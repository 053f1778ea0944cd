/**
 * The gossip kernel: the protocol of one agent, independent of its host. Each package depends only on those before it,
 * so read them in this order: {@code random}, {@code merkle} (hashes, tries, proofs), {@code state} (entries and their
 * merge), {@code roster} (members), {@code wire} (datagrams), {@code identity} (passports and revocations),
 * {@code event} (events and queries), {@code choice} (agent selection), {@code host} (the interface to the host), key
 * expiry, {@code gossip} (dissemination and anti-entropy), {@code membership} (SWIM), {@code pattern} (swarm-wide
 * patterns), {@code agent} (the entry point). The specification is in {@code docs/internals/protocol}.
 */
@NullMarked
package io.murmur.protocol;

import org.jspecify.annotations.NullMarked;
