package io.murmur.ledger.request;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerWatch;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.StepRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A watch with at most one long poll to each shard's leader, so that a slow reader costs no memory. */
final class PrefixWatch implements LedgerWatch {
    /** Keeps a short request timeout from failing the watch at every election. */
    static final Duration DEADLINE_MIN = Duration.ofSeconds(5);

    private final ShardLanes lanes;
    private final String prefix;
    private final Duration deadline;
    private final List<Long> positions;
    private final Map<Integer, CompletableFuture<ChangeFeed.Stretch>> polls = new TreeMap<>();
    private boolean closed;

    /** Starts after a cursor, or at the shards' current positions if it is empty. */
    PrefixWatch(ShardLanes lanes, String prefix, String cursor, List<Long> current, Duration deadline) {
        this.lanes = lanes;
        this.prefix = prefix;
        this.deadline = deadline.compareTo(DEADLINE_MIN) < 0 ? DEADLINE_MIN : deadline;
        this.positions = new ArrayList<>(current);
        if (!cursor.isEmpty()) {
            String[] parts = cursor.split("\\.", -1);
            StepRules.require(
                    parts.length == current.size() + 1
                            && cursor.matches(lanes.charter().ledger() + "(\\.\\d{1,18})+"),
                    "the cursor does not belong to this ledger");
            for (int shard = 0; shard < current.size(); shard++) {
                positions.set(shard, Long.parseLong(parts[shard + 1]));
                StepRules.require(positions.get(shard) <= current.get(shard), "the cursor is ahead of the ledger");
            }
        }
    }

    static String cursorAt(Charter charter, List<Long> positions) {
        return positions.stream().map(String::valueOf).collect(Collectors.joining(".", charter.ledger() + ".", ""));
    }

    @Override
    public synchronized CompletableFuture<List<Changed>> next() {
        if (closed) {
            return CompletableFuture.failedFuture(
                    new LedgerException(LedgerException.Reason.INVALID, "the watch is closed"));
        }
        for (int shard = 0; shard < positions.size(); shard++) {
            var _ = polls.computeIfAbsent(
                    shard, each -> lanes.follow(each, prefix, positions.get(each), RequestContext.within(deadline)));
        }
        return CompletableFuture.anyOf(polls.values().toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> collect());
    }

    private synchronized List<Changed> collect() {
        List<Integer> done = polls.keySet().stream()
                .filter(shard -> requireNonNull(polls.get(shard)).isDone())
                .toList();
        // Report a failure before any changes, so that no position moves past changes that the reader does not receive.
        for (int shard : done) {
            if (requireNonNull(polls.get(shard)).isCompletedExceptionally()) {
                throw LedgerException.of(requireNonNull(polls.remove(shard)).exceptionNow());
            }
        }
        List<Changed> changes = new ArrayList<>();
        for (int shard : done) {
            ChangeFeed.Stretch stretch = requireNonNull(polls.remove(shard)).join();
            for (ChangeFeed.Numbered change : stretch.changes()) {
                positions.set(shard, change.position());
                changes.add(new Changed(change.value(), cursor()));
            }
            positions.set(shard, stretch.position());
        }
        return changes;
    }

    @Override
    public synchronized String cursor() {
        return cursorAt(lanes.charter(), positions);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
