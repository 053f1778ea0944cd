package io.murmur.ledger.link;

import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ShardAnswer;
import java.util.List;

/** The reply to an {@link AdminRequest}. New cases go last. */
public sealed interface AdminReply {

    record Confirmed() implements AdminReply {}

    record Described(LedgerPeer leader, List<LedgerPeer> members, long commitIndex, long counter)
            implements AdminReply {}

    /** The leader is holding back its responses. It has committed these open transactions as their coordinator. */
    record Held(long counter, List<Long> committed) implements AdminReply {}

    record CutPage(ShardAnswer.Scanned rows) implements AdminReply {}

    /** The operation is still in progress. */
    record Pending(String why) implements AdminReply {}
}
