/**
 * The protocol of one agent, independent of the program that runs it. Read the packages in this order. Each knows only
 * those before it: {@code merkle} (hashes, tries, proofs), {@code state} (entries and how they merge), {@code roster}
 * (members and claims about them), {@code wire} (datagrams), {@code event} (what applications tell each other once),
 * {@code choice} (which agents are best for a task), {@code host} (what an agent and its host ask of each other),
 * {@code gossip} (how state spreads), {@code membership} (how agents join, fail and leave), {@code agent} (the whole).
 * The specification is in {@code docs/internals/protocol}.
 */
@NullMarked
package io.murmur.protocol;

import org.jspecify.annotations.NullMarked;
