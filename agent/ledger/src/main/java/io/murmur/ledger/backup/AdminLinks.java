package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.request.RequestContext;
import io.murmur.ledger.request.ShardCalls;
import io.murmur.ledger.request.ShardRoutes;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Sends admin requests to the ledger's shards and replicas. All methods block, and throw {@link LedgerException}.
 *
 * @param deadline how long a request to a shard is retried
 */
public record AdminLinks(Charter charter, ShardCalls calls, ShardRoutes routes, Agents agents, Duration deadline) {
    static final String SILENT = "does not respond";
    private static final long RETRY_NANOS = 50_000_000;

    /** The agents of the ledger. */
    public interface Agents {
        /** Sends a request and waits for the response. Any failure is returned as {@code Declined}. */
        PeerReply call(LedgerPeer peer, int shard, AdminRequest request);

        /** Returns the live agents, any of which may be assigned a replica. */
        List<LedgerPeer> alive();

        /** Returns the agents, live or dead, that advertise a replica of a shard. */
        List<LedgerPeer> holders(int shard);
    }

    static void pause() {
        LockSupport.parkNanos(RETRY_NANOS);
    }

    static LedgerException unavailable(String message) {
        return new LedgerException(LedgerException.Reason.UNAVAILABLE, message);
    }

    /** Runs an action on all items concurrently. Waits for all of them, even if one fails. */
    static <I, T> List<T> inParallel(Collection<I> items, Function<I, T> action) {
        List<CompletableFuture<T>> results = items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> action.apply(item), LedgerThreads.POOL))
                .toList();
        await(CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)));
        return results.stream().map(CompletableFuture::join).toList();
    }

    <T> List<T> eachShard(Function<Integer, T> action) {
        return inParallel(IntStream.range(0, charter.shards()).boxed().toList(), action);
    }

    ShardAnswer submit(int shard, ShardCommand command) {
        return await(calls.submit(shard, command, RequestContext.within(deadline)));
    }

    /** Commits an entry and then queries the leader, so that the response covers every write acknowledged earlier. */
    AdminReply.Described describe(int shard) {
        submit(shard, new ShardCommand.Mark());
        PeerRequest.Body request = new PeerRequest.Admin(new AdminRequest.Describe());
        for (long end = System.nanoTime() + deadline.toNanos(); System.nanoTime() - end < 0; pause()) {
            PeerReply reply = routes.send(shard, request, deadline)
                    .exceptionally(_ -> new PeerReply.Declined(SILENT))
                    .join();
            if (reply instanceof PeerReply.Admin(AdminReply.Described described)) {
                return described;
            }
        }
        throw unavailable("the leader of shard " + shard + " " + SILENT);
    }

    <T extends AdminReply> T call(LedgerPeer peer, int shard, AdminRequest request, Class<T> expected) {
        return switch (agents.call(peer, shard, request)) {
            case PeerReply.Admin(AdminReply reply) when expected.isInstance(reply) -> expected.cast(reply);
            case PeerReply.Rejected rejected -> throw new LedgerException(rejected.reason(), rejected.message());
            case PeerReply.Declined(String why) ->
                throw unavailable("shard " + shard + " is unavailable at " + peer.name() + ": " + why);
            default -> throw unavailable("shard " + shard + " has changed its leader");
        };
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw LedgerException.of(e);
        }
    }
}
