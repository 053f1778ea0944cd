package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.InstanceQuery;
import io.murmur.hierarchical.query.gather.question.ServiceQuery;
import io.murmur.hierarchical.query.gather.question.SignedQuery;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An agent's work on one share. It answers for its own group, and calls other agents for the rest: a group's or unit's
 * leader for all of it, and any of their nodes for a list of several. What does not answer in time counts as missing.
 */
final class Task<A> {
    /** The maximum number of calls for the children of one group or unit. Two hops then cover 128. */
    private static final int FANOUT = 12;
    /** Leaves room for the coverage and the counts, so that a trimmed answer is a whole number of parts. */
    private static final int GROUP_BYTES_MIN = GatherMessage.PART_BYTES - 32;
    /** Few agents merge answers, so they can afford longer ones. */
    private static final int MERGED_BYTES_MIN = 3 * GROUP_BYTES_MIN;

    private final GatherContext context;
    private final GatherQuery<A> query;
    private final long deadlineNanos;
    private final @Nullable TaskTrace trace;
    private final List<Call> calls = new ArrayList<>(0);

    private A answer;
    private Coverage coverage = Coverage.NONE;
    private boolean throttled;

    /** A group of a unit, or a member of a group, and the agents that can answer for it. */
    private record Child(long id, List<Contact> nodes) {}

    Task(GatherContext context, GatherQuery<A> query, long deadlineNanos, @Nullable TaskTrace trace) {
        this.trace = trace;
        this.context = context;
        this.query = query;
        this.deadlineNanos = deadlineNanos;
        this.answer = query.empty();
    }

    /** Returns whether this agent knows enough to {@link #cover} a share. */
    static boolean canCover(GatherContext context, Subtree share) {
        KnownTree tree = context.groups().tree();
        int level = share.isSwarm() ? tree.top() : share.level();
        Descriptor unit = tree.unit(level);
        if (unit == null || !(share.isSwarm() || unit.group() == share.unit())) {
            return false;
        }
        Directory directory = tree.directory(level);
        return level == 0
                ? unit.group() == context.local().group()
                : directory != null
                        && directory.unit() == unit.group()
                        && directory.size() > 0
                        && share.children().stream().allMatch(child -> directory.find(child) != null);
    }

    /**
     * Starts covering a share.
     *
     * @param bytes the size to which the answer will be trimmed
     */
    void cover(Subtree share, int bytes) {
        assert canCover(context, share) : "covers a share that it does not know";
        int level = share.isSwarm() ? context.groups().tree().top() : share.level();
        boolean all = share.children().isEmpty();
        if (all) {
            coverage = coverage.plus(context.gaps(level));
        }
        if (level == 0 && !query.asksEveryAgent()) {
            coverOwnGroup();
            return;
        }
        if (level == 0 && all) {
            coverage = coverage.plus(Coverage.ofGroup(0));
        }
        List<Long> ids = all ? children(level) : share.children();
        List<Child> others = new ArrayList<>();
        for (long id : ids) {
            Child child = child(level, id);
            if (level == 0 && id == context.local().id()) {
                GroupState own = new GroupState(
                        unit(0),
                        context.local().roster(),
                        Facts.NONE,
                        context.local().state());
                add(query.answer(own, context.local()), new Coverage(1, 0, 0, 0, false));
            } else if (level > 0 && canCover(context, new Subtree(level - 1, id, List.of())) && isUpToDate(level - 1)) {
                cover(new Subtree(level - 1, id, List.of()), allowance(bytes, 1, ids.size(), level == 1));
            } else if (child == null) {
                coverage = coverage.plus(new Subtree(level, unit(level), List.of(id)).unanswered());
            } else {
                others.add(child);
            }
        }
        delegate(level, others, bytes, ids.size());
    }

    /** Returns whether this agent can answer for its own group or unit as well as the leader. */
    private boolean isUpToDate(int level) {
        LocalGroup membership = context.groups().at(level);
        return level == 0
                || (membership != null && membership.leads())
                || !context.gaps(level).changing();
    }

    /** Answers for the agent's own group without asking anyone. */
    void coverOwnGroup() {
        GroupState group = context.group();
        int live = group.roster().live();
        // Members, tags and keys have reserved room, but services and readings do not.
        boolean partial = context.local().isIncomplete()
                && (query instanceof ServiceQuery
                        || query instanceof InstanceQuery
                        || query instanceof BestQuery
                        || query instanceof AggregateQuery);
        add(
                query.answer(group, context.local()),
                query.asksEveryAgent()
                        ? new Coverage(1, 1, 0, Math.max(0, live - 1), false)
                        : new Coverage(live, 1, 0, 0, partial));
        query.claims(group).forEach(context.local()::claim);
    }

    private long unit(int level) {
        return Objects.requireNonNull(context.groups().tree().unit(level)).group();
    }

    private List<Long> children(int level) {
        List<Long> ids = new ArrayList<>();
        Directory directory = context.groups().tree().directory(level);
        if (directory == null) {
            context.local().roster().forEach(member -> {
                if (member.status().live()) {
                    ids.add(member.id());
                }
            });
        }
        for (int i = 0; directory != null && i < directory.size(); i++) {
            ids.add(directory.at(i).group());
        }
        return ids;
    }

    private @Nullable Child child(int level, long id) {
        Directory directory = context.groups().tree().directory(level);
        if (directory == null) {
            Member member = context.local().roster().find(id);
            return member == null || id == 0 ? null : new Child(id, List.of(new Contact(id, member.address())));
        }
        Descriptor group = directory.find(id);
        return group == null || group.nodes().isEmpty() ? null : new Child(id, group.nodes());
    }

    private void delegate(int level, List<Child> children, int bytes, int total) {
        int size = children.size() <= Subtree.CHILDREN_MAX
                ? 1
                : Math.min(Subtree.CHILDREN_MAX, Math.ceilDiv(children.size(), FANOUT));
        for (int from = 0; from < children.size(); from += size) {
            List<Child> some = children.subList(from, Math.min(children.size(), from + size));
            int allowance = allowance(bytes, some.size(), total, level == 1 && some.size() == 1);
            if (level > 0 && some.size() == 1) {
                call(new Subtree(level - 1, some.getFirst().id, List.of()), some.getFirst().nodes, allowance);
            } else {
                call(
                        new Subtree(
                                level, unit(level), some.stream().map(Child::id).toList()),
                        relays(some),
                        allowance);
            }
        }
    }

    /** Returns one node of each child, from a random start, to spread the load of relaying. */
    private List<Contact> relays(List<Child> children) {
        int start = context.local().random().nextInt(Integer.MAX_VALUE / 2);
        List<Contact> relays = new ArrayList<>();
        for (int i = start; i < start + children.size(); i++) {
            List<Contact> nodes = children.get(i % children.size()).nodes;
            relays.add(nodes.get(i % nodes.size()));
        }
        return relays;
    }

    /** Ids are random, so a part of the swarm has about its share of a page's rows. It may send twice that. */
    private static int allowance(int bytes, int children, int total, boolean oneGroup) {
        return Math.min(bytes, Math.max(oneGroup ? GROUP_BYTES_MIN : MERGED_BYTES_MIN, 2 * bytes * children / total));
    }

    /** Asks one of some agents to cover a share. */
    void call(Subtree share, List<Contact> candidates, int bytes) {
        calls.add(new Call(context, share, candidates, bytes));
    }

    private void add(A more, Coverage covered) {
        answer = query.merge(answer, more);
        coverage = coverage.plus(covered);
    }

    /** Handles a response. Returns false if it is for none of this task's calls. */
    boolean receive(GatherMessage response, long from) {
        for (Iterator<Call> open = calls.iterator(); open.hasNext(); ) {
            Call call = open.next();
            if (call.receive(response, from)) {
                Bytes encoded = call.answer();
                if (encoded != null) {
                    open.remove();
                    call.end(true);
                    merge(call, encoded, from);
                }
                return true;
            }
        }
        return false;
    }

    /**
     * Adds a response. One that claims more than its share can hold counts as missing, or a liar could inflate the
     * totals. Its rows cannot be checked.
     */
    private void merge(Call call, Bytes encoded, long from) {
        Map.Entry<Coverage, A> decoded =
                GatherCodec.decode(encoded, in -> Map.entry(Coverage.read(in), query.read(in)));
        if (decoded == null) {
            context.local().observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            coverage = coverage.plus(call.share().unanswered());
            return;
        }
        A accepted = call.share().allows(decoded.getKey())
                ? accept(decoded.getValue(), from, decoded.getKey().agents())
                : null;
        if (accepted == null) {
            context.local().refuse(from, Refusal.UNAUTHORISED);
            coverage = coverage.plus(call.share().unanswered());
        } else {
            add(accepted, decoded.getKey());
        }
    }

    private @Nullable A accept(A response, long from, int agents) {
        if (!query.isPossible(response, agents)) {
            return null;
        }
        return query instanceof SignedQuery<A> signed
                ? signed.accept(response, from, agents, context.local())
                : response;
    }

    /** Sends what is due, and gives up calls that have failed or timed out. Returns when to advance again. */
    long advance() {
        boolean late = context.local().nowNanos() >= deadlineNanos;
        long dueNanos = deadlineNanos;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (trace != null && call.isNew()) {
                trace.divide(calls);
            }
            if (!late) {
                call.send(query, deadlineNanos);
            }
            if (late || call.hasFailed()) {
                calls.remove(i--);
                call.end(false);
                throttled |= call.isBusy();
                onFailure(call, late);
            } else {
                dueNanos = Math.min(dueNanos, call.dueNanos());
            }
        }
        assert !late || isDone() : "waits beyond the deadline";
        return dueNanos;
    }

    /** If no relay covers a list of groups, as while their directories are out of date, this agent asks each itself. */
    private void onFailure(Call call, boolean late) {
        Subtree share = call.share();
        if (late || call.isBusy() || share.level() == 0 || share.children().isEmpty() || !canCover(context, share)) {
            coverage = coverage.plus(share.unanswered());
            return;
        }
        int bytes = allowance(call.bytes(), 1, share.children().size(), share.level() == 1);
        for (long id : share.children()) {
            Child child = child(share.level(), id);
            call(new Subtree(share.level() - 1, id, List.of()), child == null ? List.of() : child.nodes, bytes);
        }
    }

    boolean isDone() {
        return calls.isEmpty();
    }

    /** Returns whether a call timed out because its receiver was busy. */
    boolean wasThrottled() {
        return throttled;
    }

    GatherQuery<A> query() {
        return query;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /** Returns the answer for the agent's own use. If one responder covered everything, it keeps that one's signature. */
    A answer(Coverage covered) {
        return query instanceof SignedQuery<A> signed && signed.isSigned(answer) ? answer : sign(answer, covered);
    }

    private A sign(A merged, Coverage covered) {
        return query instanceof SignedQuery<A> signed
                ? signed.sign(merged, covered.agents(), covered.partial(), context.local())
                : merged;
    }

    Coverage coverage() {
        return coverage;
    }

    /** Encodes the coverage and the trimmed answer. */
    Bytes encode(int bytes) {
        assert isDone() : "answers while calls are open";
        RecordWriter to = new RecordWriter();
        coverage.write(to);
        query.write(to, sign(query.trim(answer, bytes), coverage));
        return to.toBytes();
    }
}
