package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The requests about sessions, within one deadline.
 *
 * <p>A session with a lock delay keeps its locks until it expires, even after it is revoked. Replicas of every release must
 * apply the log alike, so both facts are expressed in commands that all of them know:
 *
 * <ul>
 *   <li>The delay is a suffix of the owner's name.
 *   <li>A revoked session holds a lock whose name no client can use. That lock disappears with the session.
 * </ul>
 */
record SessionCalls(ShardLanes shards, RequestContext context) {
    private static final String LOCK_DELAY = " (lock delay)";

    CompletableFuture<Long> open(String agent, Duration ttl, boolean lockDelay) {
        return sessions(new ShardCommand.OpenSession(lockDelay ? agent + LOCK_DELAY : agent, ttl))
                .thenApply(opened -> opened.getFirst().id());
    }

    /** Checks for revocation first, so that a client that keeps retrying cannot keep a revoked session open. */
    CompletableFuture<LedgerSession> renew(long id) {
        return lock(new ShardCommand.ReadLock(revocation(id)))
                .thenCompose(revocation -> revocation.holders().isEmpty()
                        ? sessions(new ShardCommand.RenewSession(id))
                        : CompletableFuture.failedFuture(
                                new LedgerException(LedgerException.Reason.NO_SESSION, "the session was revoked")))
                .thenApply(renewed -> forClients(renewed.getFirst()));
    }

    CompletableFuture<Boolean> close(long id) {
        return shards.waiters().free(id, new ShardCommand.CloseSession(id), context);
    }

    CompletableFuture<Boolean> revoke(long id) {
        return lock(new ShardCommand.Acquire(revocation(id), id, 1, Bytes.NONE, false))
                .thenCompose(
                        revocation -> revocation.holders().getFirst().owner().endsWith(LOCK_DELAY)
                                ? CompletableFuture.completedFuture(true)
                                : close(id))
                .exceptionallyCompose(
                        failure -> switch (LedgerException.of(failure).reason()) {
                            case NO_SESSION -> CompletableFuture.completedFuture(false);
                            case FULL -> closeUnlessDelayed(id, failure);
                            default -> CompletableFuture.failedFuture(failure);
                        });
    }

    /** A full lock table cannot record a revocation, and closing sessions is how clients free space in it. */
    private CompletableFuture<Boolean> closeUnlessDelayed(long id, Throwable full) {
        return sessions(new ShardCommand.ListSessions())
                .thenCompose(all -> all.stream()
                                .anyMatch(one -> one.id() == id && one.owner().endsWith(LOCK_DELAY))
                        ? CompletableFuture.failedFuture(full)
                        : close(id));
    }

    CompletableFuture<List<LedgerSession>> list() {
        return sessions(new ShardCommand.ListSessions())
                .thenApply(all -> all.stream().map(SessionCalls::forClients).toList());
    }

    /** Returns a lock with the plain names of its holders' agents. */
    static LedgerLock forClients(LedgerLock lock) {
        List<LedgerLock.Holder> holders = lock.holders().stream()
                .map(one -> new LedgerLock.Holder(one.session(), agent(one.owner()), one.token(), one.value()))
                .toList();
        return new LedgerLock(lock.name(), lock.permits(), holders, lock.waiting());
    }

    private static LedgerSession forClients(LedgerSession session) {
        return new LedgerSession(session.id(), agent(session.owner()), session.ttl());
    }

    private static String agent(String owner) {
        return owner.endsWith(LOCK_DELAY) ? owner.substring(0, owner.length() - LOCK_DELAY.length()) : owner;
    }

    private static String revocation(long id) {
        return "\0revoked " + id;
    }

    private CompletableFuture<LedgerLock> lock(ShardCommand command) {
        return shards.submit(Sharding.LOCK_SHARD, command, context)
                .thenApply(answer -> ((ShardAnswer.Locked) answer).lock());
    }

    private CompletableFuture<List<LedgerSession>> sessions(ShardCommand command) {
        return shards.submit(Sharding.LOCK_SHARD, command, context)
                .thenApply(answer -> ((ShardAnswer.Sessions) answer).sessions());
    }
}
