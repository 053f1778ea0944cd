package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LockPage;
import io.murmur.ledger.api.LockUpdate;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.state.LockQuery;
import io.murmur.ledger.state.Sharding;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists and watches locks at the leader of their shard. */
record LockReader(ShardLanes lanes, LockQuery.Names names, Duration deadline) {

    CompletableFuture<LockPage> list(String after, int limit, RequestContext context) {
        return held(after, limit, context).thenApply(page -> new LockPage(forClients(page), page.more()));
    }

    /** Follows changes from the revision of the first page, so those made between pages are not lost. */
    CompletableFuture<LockUpdate> watch(RequestContext context) {
        return held("", LedgerLimits.PAGE_KEYS_MAX, context).thenApply(page -> listing(page, page.revision()));
    }

    private LockUpdate listing(LockQuery.Result page, long revision) {
        if (!page.more()) {
            return following(page, revision);
        }
        String last = page.locks().getLast().name();
        return new LockUpdate(
                forClients(page),
                false,
                () -> held(last, LedgerLimits.PAGE_KEYS_MAX, stepContext()).thenApply(next -> listing(next, revision)));
    }

    private LockUpdate following(LockQuery.Result result, long revision) {
        return new LockUpdate(
                forClients(result),
                true,
                () -> query(new LockQuery.Changed(names, revision), stepContext())
                        .thenApply(next -> following(next, next.revision())));
    }

    /** The mark goes through the log, so it expires sessions, and a deposed leader cannot serve an old list. */
    private CompletableFuture<LockQuery.Result> held(String after, int limit, RequestContext context) {
        return lanes.mark(Sharding.LOCK_SHARD, context)
                .thenCompose(mark -> query(new LockQuery.Held(names, after, limit, mark.nowMillis()), context));
    }

    private CompletableFuture<LockQuery.Result> query(LockQuery query, RequestContext context) {
        return lanes.query(Sharding.LOCK_SHARD, new PeerRequest.Locks(query), PeerReply.Locks.class, context)
                .thenApply(PeerReply.Locks::result);
    }

    private RequestContext stepContext() {
        return RequestContext.within(Collections.max(List.of(deadline, PrefixWatch.DEADLINE_MIN)));
    }

    private static List<LedgerLock> forClients(LockQuery.Result result) {
        return result.locks().stream().map(SessionCalls::forClients).toList();
    }
}
