package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ShardAnswer;
import java.security.SecureRandom;
import java.util.List;

/**
 * A point-in-time copy of all shards' rows, which their leaders retain for a reader.
 *
 * <p>Each leader holds back its responses and then copies the references to its rows. The leaders resume when all have
 * done so. No client or coordinator can have acted on an entry that a copy lacks, so the copies form a consistent cut
 * (Chandy and Lamport, 1985). The coordinator's copy determines the outcome of a transaction that is open in the cut.
 */
final class LedgerCut implements AutoCloseable {
    private static final SecureRandom IDS = new SecureRandom();

    private final AdminLinks links;
    private final List<LedgerPeer> leaders;
    private final long id = IDS.nextLong();
    private long counter;

    private LedgerCut(AdminLinks links) {
        this.links = links;
        this.leaders = links.eachShard(shard -> links.describe(shard).leader());
    }

    /** Takes a cut of all rows, or of the keys with a prefix. Retries if a leader changes meanwhile. */
    static LedgerCut take(AdminLinks links, boolean records, String prefix) {
        for (int attempt = 1; ; attempt++) {
            LedgerCut cut = new LedgerCut(links);
            try {
                cut.capture(records, prefix);
                return cut;
            } catch (LedgerException e) {
                cut.close();
                if (attempt == 3) {
                    throw e;
                }
            }
        }
    }

    private void capture(boolean records, String prefix) {
        List<AdminReply.Held> held =
                links.eachShard(shard -> ask(shard, new AdminRequest.Hold(id, records, prefix), AdminReply.Held.class));
        counter = held.stream().mapToLong(AdminReply.Held::counter).max().orElseThrow();
        List<Long> committed =
                held.stream().flatMap(each -> each.committed().stream()).toList();
        links.eachShard(shard -> ask(shard, new AdminRequest.Resume(id, committed), AdminReply.Confirmed.class));
    }

    long id() {
        return id;
    }

    /** Returns the highest version or fencing token that any shard had issued. */
    long counter() {
        return counter;
    }

    ShardAnswer.Scanned page(int shard, String after, int limit, int bytes) {
        return ask(shard, new AdminRequest.ReadCut(id, after, limit, bytes), AdminReply.CutPage.class)
                .rows();
    }

    private <T extends AdminReply> T ask(int shard, AdminRequest request, Class<T> expected) {
        return links.call(leaders.get(shard), shard, request, expected);
    }

    /** Frees the copies. A leader that misses this frees its copy after a minute without a read. */
    @Override
    public void close() {
        links.eachShard(shard -> links.agents().call(leaders.get(shard), shard, new AdminRequest.DropCut(id)));
    }
}
