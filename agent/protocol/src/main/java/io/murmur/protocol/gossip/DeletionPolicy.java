package io.murmur.protocol.gossip;

import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/** What gossip needs of the package {@code deletion}. */
public interface DeletionPolicy {
    /** Called after each round. */
    void onRound();

    /** Handles a received entry before it is merged. Returns false if its sender may have missed its deletion. */
    boolean admit(Entry entry, long senderWatermark);

    /** Handles a peer's history, which is null if the peer's state is incomplete. */
    void onHistory(@Nullable History history, DatagramReader header, Reply reply);

    /** Called when the agent has matched a member of its group that has a history. */
    void onMatched();
}
