package io.murmur.ledger.request;

import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** How requests reach the leaders of shards. */
public interface ShardRoutes {

    /** Tries once, at the likeliest leader. A future that fails leaves open whether the request arrived. */
    CompletableFuture<PeerReply> send(int shard, PeerRequest.Body request, Duration timeout);

    /** Fails with {@code INVALID} unless all agents have a state machine. */
    void requireMachine(String name);
}
