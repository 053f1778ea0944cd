package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerPage;
import io.murmur.ledger.request.RoutedLedger;
import io.murmur.ledger.state.StepRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Backups, restores, erasures and point-in-time lists. All methods block, and throw {@link LedgerException}. */
public final class LedgerAdmin {
    /** A cut that a client reads page by page. The leaders limit how many there are. */
    private record Listing(LedgerCut cut, long usedNanos) {}

    private final AdminLinks links;
    private final Map<Long, Listing> listings = new ConcurrentHashMap<>();

    public LedgerAdmin(AdminLinks links) {
        this.links = links;
    }

    /** Takes a consistent cut for a backup. The caller must close the result. */
    public BackupSource backup() {
        return new BackupSource(LedgerCut.take(links, true, ""), links.charter());
    }

    public LedgerRestore restore() {
        return new LedgerRestore(links);
    }

    /**
     * Erases the values deleted or overwritten before this call. Replicas continue erasing after the wait times out.
     */
    public List<LedgerErasure.Outcome> erase(Duration wait) {
        return new LedgerErasure(links, wait).run();
    }

    /** Snapshots the keys with a prefix, and returns an id for {@link #list}. The id is valid only at this agent. */
    public long snapshot(String prefix) {
        StepRules.checkPrefix(prefix);
        listings.values().removeIf(listing -> System.nanoTime() - listing.usedNanos > CutRegistry.IDLE_NANOS);
        LedgerCut cut = LedgerCut.take(links, false, prefix);
        listings.put(cut.id(), new Listing(cut, System.nanoTime()));
        return cut.id();
    }

    /** Reads a page of a snapshot. Reading the last page releases the snapshot. */
    public LedgerPage list(long snapshot, String after, int limit) {
        Listing listing = listings.computeIfPresent(snapshot, (_, old) -> new Listing(old.cut, System.nanoTime()));
        if (listing == null) {
            throw CutRegistry.expired();
        }
        LedgerPage page = RoutedLedger.merge(
                links.charter(),
                links.eachShard(shard -> listing.cut.page(shard, after, limit, LedgerLimits.TRANSACTION_BYTES_MAX)),
                limit);
        if (!page.more()) {
            listings.remove(snapshot);
            listing.cut.close();
        }
        return page;
    }
}
