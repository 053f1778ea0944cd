package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.SourceQuery;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks.Search;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the addresses of agents in other groups, each with a gather. A result is reused for a few seconds. */
final class Locator {
    private static final int SEARCHES_MAX = 64;
    private static final long WITHIN_NANOS = 2_000_000_000L;
    private static final long RETAINED_NANOS = 5_000_000_000L;
    /** Hosts number their gathers from 1. */
    private static final long NUMBER = 0;

    private final AgentContext local;
    private final Map<Search, Lookup> lookups = new LinkedHashMap<>();

    private static final class Lookup {
        final long startNanos;
        /** Null until the gather has started. */
        Gather.@Nullable Pending<?> pending;

        Lookup(long startNanos) {
            this.startNanos = startNanos;
        }

        @Nullable
        Gathered<?> result() {
            return pending == null ? null : pending.result();
        }
    }

    Locator(AgentContext local) {
        this.local = local;
    }

    /** Queues a search, unless there is one. Returns whether it did, so that {@link #start} must be called. */
    boolean request(Search search) {
        return lookups.size() < SEARCHES_MAX && lookups.putIfAbsent(search, new Lookup(local.nowNanos())) == null;
    }

    /** Starts the queued searches. */
    void start(Gather gather) {
        lookups.forEach((search, lookup) -> {
            if (lookup.pending == null) {
                lookup.pending = gather.start(NUMBER, query(search), WITHIN_NANOS);
            }
        });
    }

    private static GatherQuery<?> query(Search search) {
        return switch (search) {
            case Search.Agent(long id) ->
                new MemberQuery(new MemberFilter(Zone.NONE, List.of(), "", List.of(id), true), 0, 1);
            case Search.Holder(Hash content) -> new SourceQuery(content);
        };
    }

    boolean isSearching(Search search) {
        Lookup lookup = lookups.get(search);
        return lookup != null && lookup.result() == null;
    }

    @Nullable
    Address address(Search search) {
        Lookup lookup = lookups.get(search);
        Gathered<?> result = lookup == null ? null : lookup.result();
        Object found = switch (result == null ? null : result.answer()) {
            case Page<?> page when !page.rows().isEmpty() -> page.rows().getFirst();
            case Optional<?> source -> source.orElse(null);
            case null, default -> null;
        };
        return switch (found) {
            case MemberQuery.Row row -> row.member().address();
            case Contact source -> source.address();
            case null, default -> null;
        };
    }

    /** Drops old searches. Returns whether none is left. */
    boolean expire() {
        lookups.values().removeIf(lookup -> local.nowNanos() - lookup.startNanos > RETAINED_NANOS);
        return lookups.isEmpty();
    }
}
