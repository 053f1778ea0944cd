package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One service at one agent. At each level that the agent leads, it collects the instances below, and adds the nearest
 * ones from above. A follower does the same for its own group, with its leader above it.
 */
final class Resolver {
    private final IndexContext context;
    private final Names names;
    private final String service;
    private final long initiator;
    private final Map<Topic, Publication> publications = new LinkedHashMap<>(0);
    private final List<Level> levels = new ArrayList<>(1);
    private @Nullable Subscription above;

    /** The roster and facts from which the instances of the own group were taken. */
    private List<?> inputs = List.of();

    private final Sample group = new Sample();
    /** The last result that the top contributed to. It bridges a change of leader, even during a cut. */
    private @Nullable Listing known;

    private long knownNanos;
    private @Nullable Listing result;

    /** The state of a group or unit. The listings are valid during one refresh. */
    private static final class Level {
        final long unit;
        final Sample nearestSample = new Sample();

        @Nullable
        UnitInstances instances;

        boolean computed;

        @Nullable
        Listing below;

        @Nullable
        Listing nearest;

        Level(long unit) {
            this.unit = unit;
        }
    }

    Resolver(IndexContext context, Names names, String service, long initiator) {
        this.initiator = initiator;
        this.context = context;
        this.names = names;
        this.service = service;
    }

    /** Returns the agent that first needed this service. */
    long initiator() {
        return initiator;
    }

    /** Returns the publication of a topic of this service, which the agent must lead. */
    Publication publication(Topic topic) {
        return publications.computeIfAbsent(topic, _ -> new Publication(context, topic));
    }

    /** Handles a message from a publisher. Returns whether its instances have changed. */
    boolean receive(IndexMessage message, long from) {
        if (message.topic().kind() == Topic.Kind.NEAREST) {
            return above != null && above.receive(message, from);
        }
        int level = message.topic().level() + 1;
        UnitInstances instances = level < levels.size() ? levels.get(level).instances : null;
        return instances != null && instances.receive(message, from);
    }

    /**
     * Recomputes what is needed, and sends what is due.
     *
     * @param own whether this agent looks the service up itself
     */
    void refresh(boolean own) {
        publications.values().removeIf(Publication::expire);
        int led = context.led();
        align(Math.max(0, led));
        int lowest = own ? 0 : levels.size();
        for (Topic topic : publications.keySet()) {
            lowest = topic.kind() == Topic.Kind.NEAREST ? Math.min(lowest, topic.level()) : lowest;
        }
        follow(lowest < levels.size() && (led < 0 || led < context.tree().top()), led + 1);
        for (int level = levels.size() - 1; level >= lowest; level--) {
            levels.get(level).nearest = nearest(level);
        }
        result = levels.getFirst().nearest;
        publications.forEach((topic, publication) -> publication.publish(
                topic.kind() == Topic.Kind.BELOW ? below(topic.level()) : levels.get(topic.level()).nearest));
        for (Level level : levels) {
            level.instances = level.computed ? level.instances : null;
        }
    }

    private void align(int highest) {
        for (int level = 0; level < levels.size(); level++) {
            if (level > highest || levels.get(level).unit != context.unit(level)) {
                levels.subList(level, levels.size()).clear();
            }
        }
        while (levels.size() <= highest) {
            levels.add(new Level(context.unit(levels.size())));
        }
        for (Level level : levels) {
            level.computed = false;
            level.nearest = null;
        }
    }

    private void follow(boolean needed, int level) {
        if (!needed) {
            above = null;
            return;
        }
        Topic topic = new Topic(Topic.Kind.NEAREST, level, context.unit(level), service);
        if (above == null || !above.topic().equals(topic)) {
            above = new Subscription(context, topic);
        }
        Descriptor unit = context.tree().unit(level);
        above.follow(context.leader(), unit == null ? 0 : unit.term());
    }

    private @Nullable Listing below(int index) {
        Level level = levels.get(index);
        if (!level.computed) {
            level.computed = true;
            if (index > 0 && level.instances == null) {
                level.instances = new UnitInstances(context, service);
            }
            level.below = level.instances == null
                    ? ownGroup()
                    : level.instances.refresh(names.at(index), () -> below(index - 1));
        }
        return level.below;
    }

    private Listing ownGroup() {
        GroupState state = context.agent().group();
        List<?> next = List.of(state.group(), state.roster(), state.facts());
        if (!next.equals(inputs)) {
            inputs = next;
            group.ofGroup(
                    InstanceRow.select(state, (instance, _) -> instance.name().equals(service)));
        }
        return group.listing(null, Coverage.ofGroup(state.roster().live()), LookupStatus.Freshness.CURRENT, 0);
    }

    private @Nullable Listing nearest(int level) {
        Listing below = below(level);
        boolean highest = level == levels.size() - 1;
        if (below == null) {
            return null;
        }
        if (highest && above == null) {
            return level == 0 ? remember(single(below)) : below;
        }
        Listing outer = highest ? fromAbove(Objects.requireNonNull(above)) : levels.get(level + 1).nearest;
        List<Sample.Source> sources = new ArrayList<>(List.of(new Sample.Source(Sample.Role.BELOW, 0, below.body())));
        if (outer != null) {
            sources.add(new Sample.Source(Sample.Role.ABOVE, context.unit(level), outer.body()));
        }
        boolean unknown = outer == null || outer.status().freshness() == LookupStatus.Freshness.UNKNOWN;
        if (level == 0 && unknown && known != null) {
            sources.add(new Sample.Source(Sample.Role.ABOVE, context.unit(0), known.body()));
            return combine(0, sources, below.status(), known.status().olderBy(context.nowNanos() - knownNanos));
        }
        Listing nearest = outer == null ? null : combine(level, sources, below.status(), outer.status());
        return level == 0 && nearest != null && !unknown ? remember(nearest) : nearest;
    }

    /** Completes the listing of a group that is the whole tree. */
    private Listing single(Listing below) {
        LookupStatus status = below.status();
        Coverage coverage = status.coverage().plus(context.agent().gaps(0));
        return new Listing(
                LookupStatus.current(status.instances(), status.healthy(), status.truncated(), coverage), below.body());
    }

    private Listing remember(Listing nearest) {
        known = nearest;
        knownNanos = context.nowNanos();
        return nearest;
    }

    /**
     * Returns what the leader above has published, or null while it is worth waiting for. A stale list has no time
     * limit, because an agent cannot tell a partition from the death of all others.
     */
    private static @Nullable Listing fromAbove(Subscription above) {
        Snapshot snapshot = above.snapshot();
        if (snapshot == null) {
            return above.isPending()
                    ? null
                    : new Listing(
                            new LookupStatus(0, 0, false, Coverage.NONE, LookupStatus.Freshness.UNKNOWN, 0),
                            Bytes.NONE);
        }
        LookupStatus status = snapshot.status();
        boolean stale = above.isOverdue() || status.freshness() == LookupStatus.Freshness.STALE;
        return new Listing(stale ? status.olderBy(above.ageNanos()) : status, snapshot.body());
    }

    private Listing combine(int level, List<Sample.Source> sources, LookupStatus below, LookupStatus outer) {
        Descriptor unit = context.tree().unit(level);
        Sample sample = levels.get(level).nearestSample;
        sample.merge(sources, unit == null ? Zone.NONE : unit.zone());
        NameTable.Count total = new NameTable.Count(
                Math.max(below.instances(), outer.instances()), Math.max(below.healthy(), outer.healthy()));
        boolean changing = below.coverage().changing()
                || (below.partial() && !outer.partial())
                || (level == 0 && context.agent().gaps(0).changing());
        Coverage coverage =
                outer.coverage().groups() == 0 ? below.coverage().plus(Coverage.missing(1)) : outer.coverage();
        return sample.listing(
                below.truncated() || outer.truncated() ? total : null,
                coverage.plus(new Coverage(0, 0, 0, 0, changing)),
                outer.freshness(),
                outer.ageMillis());
    }

    /** Returns the instances nearest to this agent, or null if they are not known yet or were not needed. */
    @Nullable
    Listing result() {
        return result;
    }

    /** Returns whether a subscriber waits for its first version. */
    boolean isAwaited() {
        return publications.values().stream().anyMatch(Publication::isPending);
    }

    /** Returns whether this agent has looked for instances, and found none. */
    boolean isEmpty() {
        return !isAwaited() && bytes() == 0;
    }

    /** Returns the size of the lists that this agent has computed, as a measure of its memory. */
    int bytes() {
        int bytes = 0;
        for (Level level : levels) {
            bytes += level.computed && level.below != null ? level.below.body().length() : 0;
            bytes += level.nearest == null ? 0 : level.nearest.body().length();
        }
        return bytes;
    }

    int subscribers() {
        return publications.values().stream().mapToInt(Publication::subscribers).sum();
    }
}
