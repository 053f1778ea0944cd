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

/** One leader's part of a {@link LedgerCut}: it holds back responses, and keeps copies of its rows for their readers. */
final class CutKeeper {
    /** A reader that dies delays the responses for this long. */
    private static final long HOLD_MILLIS = 2000;

    static final long IDLE_NANOS = 60_000_000_000L;

    /** Backups and lists are counted apart, so that readers of lists cannot prevent a backup. */
    private static final int CUTS_MAX = 8;

    /** An entry without commands. A shard takes its repetitions for retries, and so keeps one receipt for all. */
    private static final CommandBatch NOTHING = new CommandBatch(0, 0, List.of(), List.of());

    private record Kept(ShardCut cut, boolean records, long term, CompletableFuture<Boolean> hold, long usedNanos) {
        Kept used(ShardCut next) {
            return new Kept(next, records, term, hold, System.nanoTime());
        }
    }

    private final Map<Long, Kept> cuts = new ConcurrentHashMap<>();
    private volatile CompletableFuture<?> released = CompletableFuture.completedFuture(true);

    /** Completes with a response once the holds that exist now have ended. */
    <T> CompletableFuture<T> afterHolds(T response) {
        return released.thenApply(_ -> response);
    }

    synchronized AdminReply hold(ShardReplica leader, AdminRequest.Hold request) {
        if (cuts.values().stream()
                        .filter(kept -> kept.records == request.records())
                        .count()
                >= CUTS_MAX) {
            throw new LedgerException(
                    LedgerException.Reason.BUSY, CUTS_MAX + " readers have a snapshot of shard " + leader.shard());
        }
        long term = leader.group().term();
        if (!leader.group().isLedHere()) {
            throw AdminLinks.unavailable("shard " + leader.shard() + " has changed its leader");
        }
        CompletableFuture<Boolean> hold =
                new CompletableFuture<Boolean>().completeOnTimeout(false, HOLD_MILLIS, TimeUnit.MILLISECONDS);
        released = CompletableFuture.allOf(released, hold);
        try {
            ShardCut cut = leader.read(state -> state.cut(request.records(), request.prefix()));
            cuts.put(request.cut(), new Kept(cut, request.records(), term, hold, System.nanoTime()));
            return new AdminReply.Held(cut.counter(), cut.committed());
        } catch (LedgerException e) {
            hold.complete(false);
            throw e;
        }
    }

    /** Ends a hold. An entry that commits in the same term then proves that no other leader has responded meanwhile. */
    AdminReply resume(ShardReplica leader, AdminRequest.Resume request) {
        Kept kept = find(request.cut());
        boolean unbroken = kept.hold.complete(true)
                && leader.submit(NOTHING)
                        .orTimeout(HOLD_MILLIS, TimeUnit.MILLISECONDS)
                        .handle((reply, _) -> reply instanceof PeerReply.Answered)
                        .join()
                && leader.group().term() == kept.term;
        if (!unbroken) {
            throw AdminLinks.unavailable(
                    "shard " + leader.shard() + " has changed its leader, or another shard was too slow");
        }
        cuts.replace(request.cut(), kept.used(kept.cut.resolve(Set.copyOf(request.committed()))));
        return new AdminReply.Confirmed();
    }

    AdminReply read(AdminRequest.ReadCut request) {
        Kept kept = find(request.cut());
        cuts.replace(request.cut(), kept.used(kept.cut));
        return new AdminReply.CutPage(kept.cut.page(request.after(), request.limit(), request.bytes()));
    }

    AdminReply drop(long cut) {
        Kept kept = cuts.remove(cut);
        if (kept != null) {
            kept.hold.complete(false);
        }
        return new AdminReply.Confirmed();
    }

    void expire() {
        cuts.values().removeIf(kept -> System.nanoTime() - kept.usedNanos > IDLE_NANOS);
    }

    private Kept find(long cut) {
        Kept kept = cuts.get(cut);
        if (kept == null) {
            throw expired();
        }
        return kept;
    }

    static LedgerException expired() {
        return new LedgerException(
                LedgerException.Reason.COMPACTED,
                "the snapshot was not read for a minute, or an agent that kept it has restarted");
    }
}
