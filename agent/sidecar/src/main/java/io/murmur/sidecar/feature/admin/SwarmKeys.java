package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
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
    record Tally(List<KeySet> sets, CoverageDocument coverage) {}

    /** A tally, and the live members of this agent's group, whose keys it knows without a gather. */
    record Survey(Tally tally, List<Holder> group, KeyTally.Extent extent) {
        private Stream<Holder> holders() {
            return Stream.concat(group.stream(), tally.sets.stream().map(KeySet::example));
        }

        KeyTally keys() {
            return new KeyTally(holders().map(Holder::numbers).distinct().toList(), extent);
        }

        /** Names some of the agents whose keys match, and counts the others. */
        String names(Predicate<List<Integer>> matches) {
            List<Holder> named = distinct(holders().filter(holder -> matches.test(holder.numbers)));
            int all = tally.sets.stream()
                    .filter(set -> matches.test(set.example.numbers))
                    .mapToInt(KeySet::agents)
                    .sum();
            return named.stream().map(holder -> holder.member.name()).collect(Collectors.joining(", "))
                    + (all > named.size() ? " and " + (all - named.size()) + " more" : "");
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
        Covered<Page<TallyQuery.Row>> found = run(request, KeyTally.query());
        if (found.answer().more()) {
            throw new OperationException(Reason.BUSY, "the agents have too many different sets of keys to count");
        }
        List<KeySet> sets = found.answer().rows().stream()
                .map(row -> new KeySet(new Holder(row.example(), KeyTally.ring(row)), row.count()))
                .toList();
        return new Tally(sets, found.coverage());
    }

    Survey survey() throws OperationException {
        Tally tally = tally(GatherRequest.SWARM);
        var tree = node.view().tree();
        int missing = "missing".equals(tally.coverage.reason()) ? tally.coverage.missingGroups() : 0;
        return new Survey(
                tally,
                group().stream().filter(holder -> holder.member.status().live()).toList(),
                node.config().hierarchical() && node.view().flatAgents() != null
                        ? KeyTally.Extent.PARTIAL
                        : KeyTally.Extent.of(
                                tally.coverage.partial(),
                                missing,
                                tree == null ? 0 : tree.lost().size()));
    }

    String whyPartial(Tally tally) {
        var tree = node.view().tree();
        boolean switches = node.view().flatAgents() != null;
        if (switches && node.config().hierarchical()) {
            return "the swarm still has flat agents, whose keys a tree cannot count: finish the switch first";
        }
        String remedy = switches
                ? ". The swarm is switching to a tree: finish that first"
                : tree == null || tree.lost().isEmpty()
                        ? ""
                        : ". If a lost group is gone for good, forget it with `murmur forget --group`";
        return "the keys of some agents are unknown, so the change might cut them off. The count is partial: "
                + tally.coverage.explanation() + remedy;
    }

    /** Waits until every live agent has taken a step, or until the timeout. */
    void await(KeyStep step) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STEP_TIMEOUT_MILLIS);
        long pollMillis = node.config().hierarchical() ? POLL_MILLIS_TREE : POLL_MILLIS_FLAT;
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pollMillis));
        } while (!Thread.currentThread().isInterrupted() && !isApplied(step) && System.nanoTime() - deadline < 0);
    }

    private boolean isApplied(KeyStep step) {
        try {
            return survey().keys().confirms(step);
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
