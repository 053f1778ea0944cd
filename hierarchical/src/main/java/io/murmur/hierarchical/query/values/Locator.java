package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the addresses of agents in other groups, each with a gather. A result is reused for a few seconds. */
final class Locator {
    private static final int SEARCHES_MAX = 64;
    private static final long WITHIN_NANOS = 2_000_000_000L;
    private static final long RETAINED_NANOS = 5_000_000_000L;
    /** Hosts number their gathers from 1. */
    private static final long NUMBER = 0;

    private final AgentContext local;
    private final Map<Long, Search> searches = new LinkedHashMap<>();

    private static final class Search {
        final long startNanos;
        /** Null until the gather has started. */
        Gather.@Nullable Pending<Page<MemberQuery.Row>> pending;

        Search(long startNanos) {
            this.startNanos = startNanos;
        }

        @Nullable
        Gathered<Page<MemberQuery.Row>> result() {
            return pending == null ? null : pending.result();
        }
    }

    Locator(AgentContext local) {
        this.local = local;
    }

    /** Queues a search, unless there is one. Returns whether it did, so that {@link #start} must be called. */
    boolean request(long agent) {
        return searches.size() < SEARCHES_MAX && searches.putIfAbsent(agent, new Search(local.nowNanos())) == null;
    }

    /** Starts the queued searches. */
    void start(Gather gather) {
        searches.forEach((agent, search) -> {
            if (search.pending == null) {
                MemberFilter filter = new MemberFilter(Zone.NONE, List.of(), "", List.of(agent), true);
                search.pending = gather.start(NUMBER, new MemberQuery(filter, 0, 1), WITHIN_NANOS);
            }
        });
    }

    boolean isSearching(long agent) {
        Search search = searches.get(agent);
        return search != null && search.result() == null;
    }

    @Nullable
    Address address(long agent) {
        Search search = searches.get(agent);
        Gathered<Page<MemberQuery.Row>> result = search == null ? null : search.result();
        return result == null || result.answer().rows().isEmpty()
                ? null
                : result.answer().rows().getFirst().member().address();
    }

    /** Drops old searches. Returns whether none is left. */
    boolean expire() {
        searches.values().removeIf(search -> local.nowNanos() - search.startNanos > RETAINED_NANOS);
        return searches.isEmpty();
    }
}
