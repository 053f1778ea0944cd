package io.murmur.protocol.agent;

import io.murmur.protocol.host.Signer;
import io.murmur.protocol.roster.Member;

/**
 * The identity of an agent, and what it carries over from previous runs.
 *
 * @param member its id, address, name and incarnation; the incarnation must exceed that of every previous run
 * @param signer seals its entries
 * @param seed seeds its random number generator
 * @param lastVersion the highest version of any previous run, or {@code Version.NEVER}
 */
public record Identity(Member member, Signer signer, long seed, long lastVersion) {}
