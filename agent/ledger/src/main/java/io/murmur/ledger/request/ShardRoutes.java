package io.murmur.ledger.request;

import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Routes requests to shard leaders. */
public interface ShardRoutes {

    /** Makes one attempt, at the likeliest leader. If the future fails, the request may or may not have arrived. */
    CompletableFuture<PeerReply> send(int shard, PeerRequest.Body request, Duration timeout);

    /** Fails with {@code INVALID} unless all live agents have the named state machine. */
    void requireMachine(String name);
}
