package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.tree.group.Headcount;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import io.murmur.sidecar.host.node.Counted;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Counts the agents in the swarm. Calls may block, so run them on a virtual thread. */
public record Counts(Node node, Entries entries) {

    /** Counts the swarm. */
    public CountDocument count() throws ApiException {
        return document(AgentCalls.await(node.count()), null, null);
    }

    /** Counts the swarm, and the agents that have this agent's version of a swarm-scoped key, or a later one, with its value. */
    CountDocument count(byte[] key, GatherRequest gather) throws ApiException {
        Entry entry = entries.get(key, Scope.SWARM);
        CompletableFuture<Counted> counted = node.count();
        Covered<Integer> holders =
                node.config().hierarchical() ? gather.run(node, new HolderQuery(entry.key(), entry.version())) : null;
        return document(AgentCalls.await(counted), entry, holders);
    }

    private CountDocument document(Counted counted, @Nullable Entry entry, @Nullable Covered<Integer> holders)
            throws ApiException {
        return switch (counted) {
            case Counted.Answered(Headcount headcount) -> tree(headcount, entry, holders);
            case Counted.Flat _ -> flat(entry);
            case Counted.Unanswered _ ->
                throw new ApiException(ProblemKind.UNCOUNTED, "no leader responded with a count; retry later");
            case Counted.Busy _ ->
                throw new ApiException(ProblemKind.BUSY, "earlier counts are still pending; retry later");
        };
    }

    private CountDocument tree(Headcount headcount, @Nullable Entry entry, @Nullable Covered<Integer> holders) {
        Summary summary = headcount.summary();
        boolean omitsFlat = node.view().flatAgents() != null;
        boolean mayBeHalf = summary.groups() == 1 && !node.view().hasMajority();
        return new CountDocument(
                summary.live(),
                summary.groups(),
                Encodings.hex(summary.root()),
                share(summary),
                load(summary),
                ageMillis(summary, node),
                headcount.partial() || omitsFlat || mayBeHalf,
                headcount.height(),
                headcount.reach(),
                summary.missing(),
                entry == null ? null : Version.text(entry.version()),
                holders == null ? null : holders.answer(),
                holders == null ? null : holders.coverage(),
                entry == null ? null : Entries.onDemand(node, entry));
    }

    private CountDocument flat(@Nullable Entry entry) {
        View view = node.view();
        CoverageDocument coverage =
                CoverageDocument.ofRoster(view.roster().live(), node).ofTotal(node);
        return new CountDocument(
                view.roster().live(),
                1,
                Encodings.hex(root(view)),
                null,
                null,
                null,
                coverage.partial(),
                0,
                0,
                0,
                entry == null ? null : Version.text(entry.version()),
                null,
                coverage.partial() ? coverage : null,
                entry == null ? null : Entries.onDemand(node, entry));
    }

    private static long root(View view) {
        return view.state().root(Scope.SWARM, new Hasher()).prefix();
    }

    /** Returns the share of live agents that have the summary's root. */
    static double share(Summary summary) {
        return summary.live() == 0 ? 0 : (double) summary.holders() / summary.live();
    }

    static double load(Summary summary) {
        return summary.live() == 0 ? 0 : (double) summary.loads() / Summary.LOAD_MAX / summary.live();
    }

    static long ageMillis(Summary summary, Node node) {
        return Math.max(0, node.wallMillis(node.nowNanos()) - summary.asOfMillis());
    }
}
