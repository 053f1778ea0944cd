package io.murmur.ledger.raft;

import io.murmur.ledger.placement.LedgerPeer;
import java.util.List;

/**
 * A replica's claim to lead: it has applied an entry of this term, and its only configuration is committed. A later
 * leader may exist all the same.
 *
 * @param commitIndex no replica has applied a later entry, unless there is a later leader
 * @param followers the other members
 */
public record Leadership(String leader, long term, long commitIndex, List<LedgerPeer> followers) {}
