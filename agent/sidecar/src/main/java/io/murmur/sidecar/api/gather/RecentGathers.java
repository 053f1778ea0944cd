package io.murmur.sidecar.api.gather;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.host.node.Leadership;
import io.murmur.sidecar.host.node.Node;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Reuses the results of recent gathers, so that a client that polls does not ask every group each time. Partial results
 * are reused too, so that a throttled or cut-off agent responds at once. Thread-safe; calls block.
 */
public final class RecentGathers {
    private static final int RETAINED_MAX = 32;

    /** A gather's cost grows with the number of groups, and so does the time for which its result is reused. */
    private static final long REUSE_MILLIS_PER_GROUP = 50;

    private static final long REUSE_MILLIS_MIN = 5_000;
    private static final long REUSE_MILLIS_MAX = 60_000;

    /** Short, because these clients have not asked to wait. */
    private static final Duration WITHIN = Duration.ofSeconds(2);

    private static final Duration WITHIN_CUT_OFF = Duration.ofMillis(500);

    private final Node node;
    /** Oldest first. */
    private final SequencedMap<GatherQuery<?>, Recent<?>> recent = new LinkedHashMap<>();

    /** @param group the agent's group when the gather started; a split or a move outdates the result */
    private record Recent<A>(long group, long startNanos, CompletableFuture<Gathered<A>> result) {
        long ageMillis(long nowNanos) {
            return Duration.ofNanos(nowNanos - startNanos).toMillis();
        }

        boolean hasExpired(long nowNanos) {
            return switch (result.state()) {
                case RUNNING -> false;
                case FAILED, CANCELLED -> true;
                case SUCCESS ->
                    ageMillis(nowNanos)
                            > Math.clamp(
                                    result.resultNow().coverage().groups() * REUSE_MILLIS_PER_GROUP,
                                    REUSE_MILLIS_MIN,
                                    REUSE_MILLIS_MAX);
            };
        }
    }

    public RecentGathers(Node node) {
        this.node = node;
    }

    /** Returns whether the swarm has groups other than the agent's, so that a gather costs datagrams. */
    public static boolean hasOtherGroups(Node node) {
        TreeView tree = node.view().tree();
        return tree != null && tree.tree().top() > 0;
    }

    /** Answers a query that makes no claims. The coverage has the age of the answer. */
    public <A> Covered<A> get(GatherQuery<A> query) throws ApiException {
        if (!hasOtherGroups(node)) {
            return GatherRequest.SWARM.run(node, query);
        }
        Recent<A> gather = findOrStart(query);
        Gathered<A> result = GatherRequest.SWARM.await(gather.result());
        return new Covered<>(
                result.answer(),
                CoverageDocument.of(result.coverage(), result.outcome(), gather.ageMillis(node.nowNanos())));
    }

    @SuppressWarnings("unchecked") // a result is stored under its own query
    private synchronized <A> Recent<A> findOrStart(GatherQuery<A> query) {
        long now = node.nowNanos();
        TreeView tree = node.view().tree();
        long group = groupOf(node);
        recent.values().removeIf(old -> old.group() != group || old.hasExpired(now));
        Recent<A> found = (Recent<A>) recent.get(query);
        if (found == null) {
            Duration within = tree != null && tree.cutOff() ? WITHIN_CUT_OFF : WITHIN;
            found = new Recent<>(group, now, node.gathers().start(query, within));
            recent.put(query, found);
        }
        if (recent.size() > RETAINED_MAX) {
            recent.pollFirstEntry();
        }
        return found;
    }

    /** Returns the id of the agent's group; 0 in a flat swarm, or while it is in none. */
    public static long groupOf(Node node) {
        Leadership leadership = node.view().leadership();
        return leadership == null ? 0 : leadership.group();
    }
}
