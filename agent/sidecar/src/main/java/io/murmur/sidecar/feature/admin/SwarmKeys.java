package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the swarm which keys its agents have. Calls block. Thread-safe. */
public final class SwarmKeys {
    private static final TallyQuery BY_KEYS =
            new TallyQuery(MemberFilter.live(Zone.NONE, List.of()), TallyQuery.By.KEYS);

    /** How long a step waits for all agents. The response then shows which ones lag behind. */
    static final long STEP_TIMEOUT_MILLIS = 5_000;

    private static final long POLL_MILLIS_FLAT = 50;
    /** Each poll of a tree is a gather. */
    private static final long POLL_MILLIS_TREE = 500;

    private final Node node;
    private final ActiveKeys keys;

    SwarmKeys(ActiveKeys keys) {
        this.node = keys.node();
        this.keys = keys;
    }

    /**
     * An agent and its keys.
     *
     * @param numbers its key numbers, primary first; empty if it has not published them
     */
    public record Holder(Member member, List<Integer> numbers) {}

    /** The live agents that have the same keys in the same order. */
    record KeySet(Holder example, int agents) {}

    /** The keys of the live agents that a gather has covered. */
    record Tally(List<KeySet> sets, CoverageDocument coverage) {
        /** Returns the sets that do not match. */
        List<KeySet> others(Predicate<List<Integer>> wanted) {
            return sets.stream()
                    .filter(set -> !wanted.test(set.example.numbers))
                    .toList();
        }
    }

    /**
     * One page of agents.
     *
     * @param next the cursor of the next page, or 0 after the last
     * @param total the number of agents on all pages
     */
    record Listing(List<Holder> holders, long next, int total, CoverageDocument coverage) {}

    /** Returns the members of this agent's group that have not left, starting with this agent. */
    public List<Holder> group() throws OperationException {
        GroupState group;
        try {
            group = GatherRequest.GROUP.await(node.gathers().group());
        } catch (ApiException e) {
            throw stopped();
        }
        List<Holder> holders = new ArrayList<>();
        holders.add(new Holder(node.self(), keys.ring().keyIds()));
        for (Member member : MemberFilter.ALL.select(group)) {
            Holder holder = new Holder(member, group.facts().get(member.id()).keys());
            if (member.id() != node.self().id() && isListed(holder)) {
                holders.add(holder);
            }
        }
        return holders;
    }

    /** A lasting agent waits for no job that has died, or has yet to publish its keys. */
    private boolean isListed(Holder holder) {
        boolean silent = holder.member.ephemeral()
                && holder.numbers.isEmpty()
                && !node.self().ephemeral();
        return !holder.member.isGone() && !silent;
    }

    /** Lists the swarm's agents by id. This agent's whole group comes first, on the first page. */
    Listing list(GatherRequest request, long after, int limit) throws OperationException {
        List<Holder> group = group();
        if (request.group() || !node.config().hierarchical()) {
            CoverageDocument coverage =
                    CoverageDocument.ofRoster(node.view().roster().live(), node);
            return new Listing(after == 0 ? group : List.of(), 0, group.size(), coverage);
        }
        Covered<Page<MemberQuery.Row>> found = run(request, new MemberQuery(MemberFilter.ALL, after, limit));
        Page<MemberQuery.Row> page = found.answer();
        List<Holder> all = distinct(Stream.concat(
                group.stream(),
                page.rows().stream()
                        .map(row -> new Holder(row.member(), row.keys()))
                        .filter(this::isListed)));
        return new Listing(
                after == 0 ? all : all.subList(group.size(), all.size()),
                page.more() ? page.rows().getLast().member().id() : 0,
                page.matching(),
                found.coverage());
    }

    /** Keeps the first holder of each id. */
    static List<Holder> distinct(Stream<Holder> holders) {
        Map<Long, Holder> byId = new LinkedHashMap<>();
        holders.forEach(holder -> byId.putIfAbsent(holder.member.id(), holder));
        return List.copyOf(byId.values());
    }

    Tally tally(GatherRequest request) throws OperationException {
        Covered<Page<TallyQuery.Row>> found = run(request, BY_KEYS);
        if (found.answer().more()) {
            throw new OperationException(Reason.BUSY, "the agents have too many different sets of keys to count");
        }
        List<KeySet> sets = found.answer().rows().stream()
                .map(row -> new KeySet(new Holder(row.example(), numbers(row.value())), row.count()))
                .toList();
        return new Tally(sets, found.coverage());
    }

    /** A malformed value from another agent counts as unknown keys. */
    private static List<Integer> numbers(String value) {
        try {
            return Arrays.stream(value.split(",", -1)).map(Integer::valueOf).toList();
        } catch (NumberFormatException e) {
            return List.of();
        }
    }

    /**
     * Throws unless a tally covers the swarm, and the keys of every live agent match.
     *
     * @param why a format for the agents that do not
     */
    void require(Tally tally, boolean despiteLostGroups, Predicate<List<Integer>> wanted, String why)
            throws OperationException {
        List<KeySet> others = tally.others(wanted);
        List<Holder> named = distinct(Stream.concat(
                group().stream().filter(holder -> holder.member.status().live() && !wanted.test(holder.numbers)),
                others.stream().map(KeySet::example)));
        if (!named.isEmpty()) {
            int unnamed = others.stream().mapToInt(KeySet::agents).sum() - named.size();
            String names = named.stream().map(holder -> holder.member.name()).collect(Collectors.joining(", "));
            throw new OperationException(
                    Reason.CUT, why.formatted(names + (unnamed > 0 ? " and " + unnamed + " more" : "")));
        }
        if (node.config().hierarchical() && node.view().flatAgents() != null) {
            throw new OperationException(
                    Reason.BUSY,
                    "the swarm still has flat agents, whose keys a tree cannot count: finish the switch first");
        }
        if (despiteLostGroups ? !coversAllButLostGroups(tally.coverage) : tally.coverage.partial()) {
            throw new OperationException(
                    Reason.BUSY,
                    "the keys of some agents are unknown, so the change might cut them off. The count is partial: "
                            + tally.coverage.explanation() + remedy());
        }
    }

    /** A lost group must not block a change of the primary key, because that loss may be the reason for it. */
    private boolean coversAllButLostGroups(CoverageDocument coverage) {
        var tree = node.view().tree();
        return !coverage.partial()
                || (tree != null
                        && "missing".equals(coverage.reason())
                        && coverage.missingGroups() == tree.lost().size());
    }

    private String remedy() {
        var tree = node.view().tree();
        if (node.view().flatAgents() != null) {
            return ". The swarm is switching to a tree: finish that first";
        }
        return tree == null || tree.lost().isEmpty()
                ? ""
                : ". If a lost group is gone for good, forget it with `murmur forget --group`";
    }

    /** Waits until the keys of every live agent match, or until the timeout. */
    void await(Predicate<List<Integer>> wanted) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STEP_TIMEOUT_MILLIS);
        long pollMillis = node.config().hierarchical() ? POLL_MILLIS_TREE : POLL_MILLIS_FLAT;
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pollMillis));
        } while (!Thread.currentThread().isInterrupted() && !isApplied(wanted) && System.nanoTime() - deadline < 0);
    }

    private boolean isApplied(Predicate<List<Integer>> wanted) {
        try {
            Tally tally = tally(GatherRequest.SWARM);
            return coversAllButLostGroups(tally.coverage)
                    && tally.others(wanted).isEmpty();
        } catch (OperationException e) {
            return false; // the step is published, so it must not be reported as rejected
        }
    }

    private <A> Covered<A> run(GatherRequest request, GatherQuery<A> query) throws OperationException {
        try {
            return request.run(node, query);
        } catch (ApiException e) {
            throw stopped();
        }
    }

    private static OperationException stopped() {
        return new OperationException(Reason.BUSY, "the agent is busy or has stopped");
    }
}
