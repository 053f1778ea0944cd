package io.murmur.sidecar.feature.service;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.InstanceQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.hierarchical.query.gather.question.ServiceQuery;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.process.TaskThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gathers what the index does not have: all instances of a large service, and all names. A result may take several
 * pages. It is reused for a time that grows with its cost. Thread-safe.
 */
final class GatheredServices {
    private static final Duration REUSE_MIN = Duration.ofSeconds(1);
    private static final Duration REUSE_PER_GROUP = Duration.ofMillis(1);
    private static final int RETAINED_ROWS_MAX = 100_000;
    /** Bounds the number of retained results that have few rows. */
    private static final int WEIGHT_MIN = 200;

    private final Node node;
    private final AsyncCache<Key, Result<?>> recent = Caffeine.newBuilder()
            .executor(TaskThreads::start)
            .maximumWeight(RETAINED_ROWS_MAX)
            .<Key, Result<?>>weigher(
                    (_, result) -> WEIGHT_MIN + result.page.rows().size())
            .expireAfter(Expiry.<Key, Result<?>>writing(
                    (_, result) -> REUSE_MIN.plus(REUSE_PER_GROUP.multipliedBy(result.coverage.groups()))))
            .buildAsync();

    private record Key(PagedQuery<?> first, int wanted) {}

    /**
     * The first rows of a query.
     *
     * @param coverage that of a partial page, if there was one
     */
    record Result<T>(Page<T> page, CoverageDocument coverage, long startNanos) {
        /** Returns the coverage with its present age. */
        CoverageDocument coverage(Node node) {
            long ageMillis = TimeUnit.NANOSECONDS.toMillis(node.nowNanos() - startNanos);
            return coverage.olderBy(Math.max(0, ageMillis - coverage.ageMillis()));
        }

        <R> Result<R> map(Function<List<T>, List<R>> rows) {
            List<R> mapped = rows.apply(page.rows());
            return new Result<>(
                    new Page<>(mapped, page.more() && !mapped.isEmpty(), page.matching(), page.live()),
                    coverage,
                    startNanos);
        }
    }

    GatheredServices(Node node) {
        this.node = node;
    }

    /**
     * Gathers matching instances after a cursor, in the order of their keys.
     *
     * @param wanted pages are requested until there are this many
     */
    CompletableFuture<Result<RemoteInstance>> instances(
            String service, Search search, InstanceKey after, int wanted, Duration within) {
        int limit = Math.min(search.limit(), PagedQuery.LIMIT_MAX);
        InstanceQuery first = new InstanceQuery(
                service, search.where(), !search.includeUnhealthy(), after.owner(), after.id(), limit);
        return cached(
                new Key(first, wanted),
                () -> collect(first, first::after, wanted, within).map(RemoteInstance::of));
    }

    /** Gathers at least {@code wanted} services after a name, if there are as many. */
    CompletableFuture<Result<ServiceQuery.Row>> services(String after, int wanted, Duration within) {
        ServiceQuery first = new ServiceQuery(after, Math.min(wanted, PagedQuery.LIMIT_MAX));
        return cached(
                new Key(first, wanted),
                () -> collect(first, last -> new ServiceQuery(last.name(), first.limit()), wanted, within));
    }

    @SuppressWarnings("unchecked") // a result is stored under its own query
    private <T> CompletableFuture<Result<T>> cached(Key key, Supplier<Result<T>> gather) {
        return recent.get(
                        key,
                        (_, threads) ->
                                CompletableFuture.supplyAsync(gather, task -> threads.execute(node.inTrace(task))))
                .thenApply(result -> (Result<T>) result);
    }

    /** Blocks. Stops at the first partial page that may have waited for its deadline, which bounds the total time. */
    private <T> Result<T> collect(PagedQuery<T> first, Function<T, PagedQuery<T>> next, int wanted, Duration within) {
        long startNanos = node.nowNanos();
        Gathered<Page<T>> last = gather(first, within);
        Page<T> totals = last.answer();
        CoverageDocument coverage = CoverageDocument.of(last);
        List<T> rows = new ArrayList<>(totals.rows());
        while (last.answer().more() && rows.size() < wanted && mayContinue(last, within)) {
            last = gather(next.apply(rows.getLast()), within);
            rows.addAll(last.answer().rows());
            coverage = last.partial() ? CoverageDocument.of(last) : coverage;
        }
        return new Result<>(
                new Page<>(rows, last.answer().more(), totals.matching(), totals.live()), coverage, startNanos);
    }

    private static boolean mayContinue(Gathered<?> page, Duration within) {
        return !page.partial()
                || (page.outcome() == Gathered.Outcome.PARTIAL && page.durationNanos() < within.toNanos() / 2);
    }

    /** A failure becomes a partial answer, which the cache may keep. */
    private <T> Gathered<Page<T>> gather(PagedQuery<T> query, Duration within) {
        return node.gathers()
                .start(query, within)
                .exceptionally(_ -> new Gathered<>(query.empty(), Coverage.missing(1), Gathered.Outcome.THROTTLED, 0))
                .join();
    }
}
