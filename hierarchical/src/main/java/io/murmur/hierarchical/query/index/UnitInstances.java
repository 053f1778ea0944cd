package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The instances of one service below a unit that this agent leads. It subscribes to as few children as have enough. */
final class UnitInstances {
    /** Children in this many zones are asked even if fewer have enough, so that subscribers find near instances. */
    private static final int ZONES_MAX = 4;

    private static final long NEVER = Long.MAX_VALUE;

    private final IndexContext context;
    private final String service;
    private final int hash;
    private final Sample sample = new Sample();
    private Map<Long, Subscription> subscriptions = Collections.emptyMap();
    private @Nullable Listing last;
    /** Since when some child has been awaited. */
    private long pendingNanos = NEVER;

    /**
     * A child that has the service, or may have it.
     *
     * @param count null if its names are truncated
     * @param turn its position among the candidates of its zone
     */
    private record Candidate(Descriptor group, NameTable.@Nullable Count count, int turn) {
        boolean mayBeHealthy() {
            return count == null || count.healthy() > 0;
        }
    }

    UnitInstances(IndexContext context, String service) {
        this.context = context;
        this.service = service;
        this.hash = NameTable.hash(service);
    }

    /** Handles a message from a child. Returns whether its instances have changed. */
    boolean receive(IndexMessage message, long from) {
        Subscription subscription = subscriptions.get(message.topic().unit());
        return subscription != null && subscription.receive(message, from);
    }

    /**
     * Returns the instances, or null until the children have responded once.
     *
     * @param own computes the instances below this agent's own child
     */
    @Nullable
    Listing refresh(UnitNames names, Supplier<@Nullable Listing> own) {
        if (!names.isReady()) {
            return null;
        }
        Round round = new Round(own);
        for (Candidate candidate : candidates(names)) {
            round.consider(candidate);
        }
        subscriptions = round.followed;
        long now = context.nowNanos();
        pendingNanos = round.pending ? Math.min(pendingNanos, now) : NEVER;
        // A child that has just got the service responds within a round trip, which is not worth a partial answer.
        if (round.pending && (last == null || now - pendingNanos < context.reportsNanos(1))) {
            return last;
        }
        sample.merge(round.sources, Zone.NONE);
        Coverage coverage = names.coverage();
        boolean changing = round.pending || round.silent || (round.partial && !coverage.partial());
        last = sample.listing(
                round.truncated ? round.found.plus(round.skipped) : null,
                coverage.plus(new Coverage(0, 0, 0, 0, changing)),
                LookupStatus.Freshness.CURRENT,
                0);
        return last;
    }

    /** Orders the children: those with healthy instances first, zones in turn, and differently for each service. */
    private List<Candidate> candidates(UnitNames names) {
        List<Candidate> found = new ArrayList<>();
        for (UnitNames.Child child : names.children()) {
            NameTable.Count count = child.names().find(hash);
            if (count == null || count.instances() > 0) {
                found.add(new Candidate(child.group(), count, 0));
            }
        }
        Comparator<Candidate> healthyFirst = Comparator.comparing(candidate -> !candidate.mayBeHealthy());
        found.sort(healthyFirst.thenComparingLong(candidate -> SplitMix64.mix(candidate.group.group(), hash)));
        Map<Zone, Integer> turns = new HashMap<>();
        found.replaceAll(
                each -> new Candidate(each.group, each.count, turns.merge(each.group.zone(), 1, Integer::sum)));
        found.sort(healthyFirst.thenComparingInt(Candidate::turn));
        return found;
    }

    /** One pass over the candidates. */
    private final class Round {
        final Supplier<@Nullable Listing> own;
        final Map<Long, Subscription> followed = new LinkedHashMap<>();
        final List<Sample.Source> sources = new ArrayList<>();
        NameTable.Count found = NameTable.Count.NONE;
        NameTable.Count skipped = NameTable.Count.NONE;
        int asked;
        boolean truncated;
        boolean pending;
        boolean silent;
        /** Whether a list is partial. The names of its child may disagree, because they travel separately. */
        boolean partial;

        Round(Supplier<@Nullable Listing> own) {
            this.own = own;
        }

        void consider(Candidate candidate) {
            NameTable.Count count = Objects.requireNonNullElse(candidate.count, NameTable.Count.NONE);
            boolean wanted = candidate.mayBeHealthy()
                    ? found.healthy() < Lookup.INSTANCES_MAX || (candidate.turn == 1 && asked < ZONES_MAX)
                    : found.instances() < Lookup.INSTANCES_MAX;
            if (!wanted) {
                truncated = true;
                skipped = skipped.plus(count);
                return;
            }
            asked++;
            Listing listing = ask(candidate.group, count);
            if (listing != null) {
                LookupStatus status = listing.status();
                found = found.plus(new NameTable.Count(status.instances(), status.healthy()));
                truncated |= status.truncated();
                silent |= status.coverage().changing();
                partial |= status.partial();
                sources.add(new Sample.Source(Sample.Role.CHILD, candidate.group.group(), listing.body()));
            }
        }

        private @Nullable Listing ask(Descriptor group, NameTable.Count expected) {
            if (group.group() == context.unit(group.level())) {
                Listing listing = own.get();
                return listing != null ? listing : await(expected);
            }
            Subscription subscription = subscriptions.get(group.group());
            if (subscription == null) {
                subscription =
                        new Subscription(context, new Topic(Topic.Kind.BELOW, group.level(), group.group(), service));
            }
            followed.put(group.group(), subscription);
            subscription.follow(group);
            silent |= subscription.isOverdue();
            if (subscription.isPending()) {
                return await(expected);
            }
            // A child can be listed and yet never respond. Its instances then go as a lost child's do.
            Snapshot snapshot = subscription.snapshot();
            return snapshot == null || subscription.isAbandoned() ? null : Listing.of(snapshot);
        }

        private @Nullable Listing await(NameTable.Count expected) {
            pending = true;
            found = found.plus(expected);
            return null;
        }
    }
}
