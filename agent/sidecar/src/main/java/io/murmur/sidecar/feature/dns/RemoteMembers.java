package io.murmur.sidecar.feature.dns;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.telemetry.trace.TokenBucket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Finds the members of other groups by name or id. Each miss costs a gather, so misses are rate-limited. */
final class RemoteMembers {
    private static final int GATHERS_PER_SECOND = 4;
    private static final int NAMES_MAX = 4_096;
    private static final int ADDRESSES_MAX = 16;
    private static final Duration WITHIN = Duration.ofSeconds(1);

    private static final Duration KEEP_FOUND = Duration.ofSeconds(10);
    private static final Duration KEEP_ABSENT = Duration.ofSeconds(5);
    private static final Duration KEEP_UNKNOWN = Duration.ofSeconds(1);

    private final Node node;
    private final TokenBucket gathers = new TokenBucket(GATHERS_PER_SECOND);
    private final AsyncCache<String, Addressed> cache = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(NAMES_MAX)
            .expireAfter(Expiry.<String, Addressed>writing((_, found) -> found.lifetime()))
            .buildAsync();

    /**
     * The addresses of the live members with a name.
     *
     * @param conclusive whether every group has responded
     */
    record Addressed(List<InetAddress> addresses, boolean conclusive) {
        static final Addressed UNKNOWN = new Addressed(List.of(), false);

        private Duration lifetime() {
            return !addresses.isEmpty() ? KEEP_FOUND : conclusive ? KEEP_ABSENT : KEEP_UNKNOWN;
        }
    }

    RemoteMembers(Node node) {
        this.node = node;
    }

    /** @param name in lower case */
    CompletableFuture<Addressed> find(String name) {
        CompletableFuture<Addressed> known = cache.getIfPresent(name);
        if (known != null) {
            return known;
        }
        return gathers.tryAcquire(node.nowNanos())
                ? cache.get(name, (_, _) -> gather(name))
                : CompletableFuture.completedFuture(Addressed.UNKNOWN);
    }

    private CompletableFuture<Addressed> gather(String name) {
        OptionalLong id = GatherParameters.id(name);
        MemberFilter filter = id.isPresent()
                ? new MemberFilter(Zone.NONE, List.of(), "", List.of(id.getAsLong()), true)
                : new MemberFilter(Zone.NONE, List.of(), name, List.of(), true);
        return node.gathers()
                .start(new MemberQuery(filter, 0, ADDRESSES_MAX), WITHIN)
                .thenApply(gathered -> new Addressed(
                        gathered.answer().rows().stream()
                                .filter(row -> !row.member().address().isRelayed())
                                .map(row ->
                                        Addresses.socket(row.member().address()).getAddress())
                                .toList(),
                        !gathered.partial()))
                .exceptionally(_ -> Addressed.UNKNOWN);
    }
}
