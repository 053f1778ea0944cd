package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.ShardCut;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A leader's side of a {@link LedgerCut}: delays responses during the cut, and retains the copied rows for readers. */
final class CutRegistry {
    /** The longest that a crashed reader can delay responses. */
    private static final long HOLD_MILLIS = 2000;

    static final long IDLE_NANOS = 60_000_000_000L;

    /** Applies to backups and lists separately, so that lists cannot starve a backup. */
    private static final int CUTS_MAX = 8;

    /** A no-op. The shard treats repeats as retries, and so stores only one receipt for all of them. */
    private static final CommandBatch NO_OP = new CommandBatch(0, 0, List.of(), List.of());

    private record OpenCut(ShardCut cut, boolean records, long term, CompletableFuture<Boolean> hold, long usedNanos) {
        OpenCut used(ShardCut next) {
            return new OpenCut(next, records, term, hold, System.nanoTime());
        }
    }

    private final Map<Long, OpenCut> cuts = new ConcurrentHashMap<>();
    private volatile CompletableFuture<?> released = CompletableFuture.completedFuture(true);

    /** Completes with the response once all current holds are released. */
    <T> CompletableFuture<T> afterHolds(T response) {
        return released.thenApply(_ -> response);
    }

    synchronized AdminReply hold(ShardReplica leader, AdminRequest.Hold request) {
        if (cuts.values().stream()
                        .filter(open -> open.records == request.records())
                        .count()
                >= CUTS_MAX) {
            throw new LedgerException(
                    LedgerException.Reason.BUSY, CUTS_MAX + " readers have a snapshot of shard " + leader.shard());
        }
        long term = leader.group().term();
        if (!leader.group().isLeader()) {
            throw AdminLinks.unavailable("shard " + leader.shard() + " has changed its leader");
        }
        CompletableFuture<Boolean> hold =
                new CompletableFuture<Boolean>().completeOnTimeout(false, HOLD_MILLIS, TimeUnit.MILLISECONDS);
        released = CompletableFuture.allOf(released, hold);
        try {
            ShardCut cut = leader.read(state -> state.cut(request.records(), request.prefix()));
            cuts.put(request.cut(), new OpenCut(cut, request.records(), term, hold, System.nanoTime()));
            return new AdminReply.Held(cut.counter(), cut.committed());
        } catch (LedgerException e) {
            hold.complete(false);
            throw e;
        }
    }

    /** Releases a hold. Committing an entry in the same term proves that no other leader has responded meanwhile. */
    AdminReply resume(ShardReplica leader, AdminRequest.Resume request) {
        OpenCut open = find(request.cut());
        boolean unbroken = open.hold.complete(true)
                && leader.submit(NO_OP)
                        .orTimeout(HOLD_MILLIS, TimeUnit.MILLISECONDS)
                        .handle((reply, _) -> reply instanceof PeerReply.Answered)
                        .join()
                && leader.group().term() == open.term;
        if (!unbroken) {
            throw AdminLinks.unavailable(
                    "shard " + leader.shard() + " has changed its leader, or another shard was too slow");
        }
        cuts.replace(request.cut(), open.used(open.cut.resolve(Set.copyOf(request.committed()))));
        return new AdminReply.Confirmed();
    }

    AdminReply read(AdminRequest.ReadCut request) {
        OpenCut open = find(request.cut());
        cuts.replace(request.cut(), open.used(open.cut));
        return new AdminReply.CutPage(open.cut.page(request.after(), request.limit(), request.bytes()));
    }

    AdminReply drop(long cut) {
        OpenCut open = cuts.remove(cut);
        if (open != null) {
            open.hold.complete(false);
        }
        return new AdminReply.Confirmed();
    }

    void expire() {
        cuts.values().removeIf(open -> System.nanoTime() - open.usedNanos > IDLE_NANOS);
    }

    private OpenCut find(long cut) {
        OpenCut open = cuts.get(cut);
        if (open == null) {
            throw expired();
        }
        return open;
    }

    static LedgerException expired() {
        return new LedgerException(
                LedgerException.Reason.COMPACTED,
                "the snapshot was not read for a minute, or an agent that kept it has restarted");
    }
}
