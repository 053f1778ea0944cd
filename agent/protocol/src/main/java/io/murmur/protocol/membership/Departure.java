package io.murmur.protocol.membership;

import io.murmur.protocol.roster.Member;

/**
 * A dead member that blocks tombstone collection.
 *
 * @param sinceMillis the time of death, in Unix milliseconds
 */
public record Departure(Member member, long sinceMillis) {}
