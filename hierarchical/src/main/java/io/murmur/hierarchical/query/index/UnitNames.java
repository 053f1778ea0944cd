package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The names below a group or unit that this agent leads. For a unit, it subscribes to those of each child. */
final class UnitNames {
    /** In report intervals: how long a new leader waits for its directory. */
    private static final int SETTLING = 3;

    private final IndexContext context;
    private final Topic topic;
    private final long createdNanos;
    private final Map<Long, Remote> remotes = new LinkedHashMap<>();
    private @Nullable Publication publication;

    private List<Child> children = List.of();
    /** What {@link #table} was computed from. */
    private List<?> inputs = List.of();

    private NameTable table = new NameTable(Bytes.NONE, false);
    private Coverage coverage = Coverage.NONE;
    private boolean ready;

    /** The group's roster at the last refresh. */
    private @Nullable Roster roster;
    /** Until when an agent that has moved to this group may still count in its former one. */
    private long movedNanos = Long.MIN_VALUE;

    /** A group of the unit, and its names. */
    record Child(Descriptor group, NameTable names) {}

    private static final class Remote {
        final Subscription names;
        Descriptor group;
        long listedNanos;

        Remote(Subscription names, Descriptor group) {
            this.names = names;
            this.group = group;
        }
    }

    UnitNames(IndexContext context, int level) {
        this.context = context;
        this.topic = new Topic(Topic.Kind.NAMES, level, context.unit(level), "");
        this.createdNanos = context.nowNanos();
    }

    Topic topic() {
        return topic;
    }

    /** Returns whether every child has responded or timed out, once. */
    boolean isReady() {
        return ready;
    }

    List<Child> children() {
        return children;
    }

    Coverage coverage() {
        return coverage;
    }

    Publication publication() {
        if (publication == null) {
            publication = new Publication(context, topic);
        }
        return publication;
    }

    /** Handles a message from a child. Returns whether its names have changed. */
    boolean receive(IndexMessage message, long from) {
        Remote remote = remotes.get(message.topic().unit());
        return remote != null && remote.names.receive(message, from);
    }

    /** Returns whether the first names of some child are still awaited. */
    boolean awaitsChild() {
        return remotes.values().stream().anyMatch(remote -> remote.names.isPending());
    }

    /**
     * Recomputes the names, and sends what is due.
     *
     * @param own the level below, which is up to date; null at level 0
     */
    void refresh(@Nullable UnitNames own) {
        if (own == null) {
            refreshGroup();
        } else {
            refreshUnit(own);
        }
        if (publication != null && publication.expire()) {
            publication = null;
        }
        if (publication != null) {
            publication.publish(
                    ready ? new Listing(LookupStatus.current(0, 0, table.truncated(), coverage), table.body()) : null);
        }
    }

    private void refreshGroup() {
        GroupState group = context.agent().group();
        List<?> next = List.of(group.roster(), group.facts());
        if (!next.equals(inputs)) {
            inputs = next;
            table = NameTable.of(InstanceRow.select(group, (_, _) -> true));
            if (hasMover(group.roster())) {
                movedNanos = context.nowNanos() + context.local().timeoutNanos(context.reportsNanos(1) / 2);
            }
            roster = group.roster();
        }
        coverage = new Coverage(
                group.roster().live(),
                1,
                0,
                0,
                context.nowNanos() < movedNanos || context.local().isIncomplete());
        if (coverage.changing()) {
            context.retrySoon();
        }
        ready = true;
    }

    /** An agent raises its incarnation when it leaves a group. */
    private boolean hasMover(Roster next) {
        Roster before = roster;
        return before != null
                && next.any(member ->
                        member.status().live() && member.plainIncarnation() > 0 && !before.isLive(member.id()));
    }

    private void refreshUnit(UnitNames own) {
        int level = topic.level();
        follow(context.tree().directory(level), own.topic.unit());
        List<Child> next = new ArrayList<>();
        next.add(new Child(Objects.requireNonNull(context.tree().unit(level - 1)), own.table));
        Coverage sum =
                own.coverage.plus(Coverage.missing(context.agent().groups().missing(level)));
        boolean silent = false;
        for (Remote remote : remotes.values()) {
            Snapshot names = remote.names.snapshot();
            boolean dissolved = remote.listedNanos < context.nowNanos();
            silent |= names == null || dissolved || remote.names.isOverdue();
            if (names != null) {
                next.add(new Child(
                        remote.group, new NameTable(names.body(), names.status().truncated())));
            }
            if (!dissolved) {
                sum = sum.plus(
                        names != null ? names.status().coverage() : Coverage.missing(remote.names.isOverdue() ? 1 : 0));
            }
        }
        boolean unlisted = context.agent().summaries().of(level).missing() > sum.missingGroups() || hasJustSplit();
        coverage = sum.plus(new Coverage(0, 0, 0, 0, silent || unlisted));
        children = next;
        List<NameTable> tables = next.stream().map(Child::names).toList();
        if (!tables.equals(inputs)) {
            inputs = tables;
            table = NameTable.sum(tables);
        }
        boolean settling = unlisted && context.nowNanos() - createdNanos < context.reportsNanos(SETTLING);
        ready |= own.ready && !settling && !awaitsChild();
        if (!ready) {
            context.retrySoon();
        }
    }

    /** A group that split together with its unit is in no directory until it has found one of the halves. */
    private boolean hasJustSplit() {
        LocalGroup membership = context.agent().groups().at(topic.level());
        return membership != null
                && membership.replaced() != 0
                && membership.isYoungerThan(
                        context.agent().settings().formation().vanishedNanos());
    }

    /** A lost child goes at once. A dissolved one stays until its members have had time to appear elsewhere. */
    private void follow(@Nullable Directory directory, long own) {
        long now = context.nowNanos();
        for (int i = 0; directory != null && i < directory.size(); i++) {
            Descriptor group = directory.at(i);
            if (group.group() != own) {
                Remote remote = remotes.computeIfAbsent(
                        group.group(),
                        id -> new Remote(
                                new Subscription(context, new Topic(Topic.Kind.NAMES, group.level(), id, "")), group));
                remote.group = group;
                remote.listedNanos = now;
                remote.names.follow(group);
            }
        }
        if (directory != null) {
            directory.absent().forEach(lost -> remotes.remove(lost.group()));
        }
        remotes.remove(own);
        // One half of a split group may be slow to elect its leader, and only the old list has its instances.
        FormationSettings formation = context.agent().settings().formation();
        boolean unlisted = context.agent().summaries().of(topic.level()).missing() > 0;
        long keptNanos = unlisted ? formation.orphanNanos() : formation.vanishedNanos();
        remotes.values().removeIf(remote -> now - remote.listedNanos >= keptNanos);
    }
}
