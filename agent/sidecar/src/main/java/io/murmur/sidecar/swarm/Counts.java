package io.murmur.sidecar.swarm;

import io.murmur.hierarchical.group.Census;
import io.murmur.hierarchical.tree.Summary;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.node.Counted;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import io.murmur.sidecar.swarm.TreeDocuments.CountDocument;
import org.jspecify.annotations.Nullable;

/** Counts the agents in the swarm. Calls may block, so run them on a virtual thread. */
public record Counts(Node node, Entries entries) {

    /**
     * Counts the swarm.
     *
     * @param key a swarm-scoped key whose holders are counted too; null for none
     */
    public CountDocument count(byte @Nullable [] key) throws ApiException {
        if (key != null) {
            entries.get(key, Scope.SWARM);
        }
        return switch (Entries.await(node.count())) {
            case Counted.Answered(Census census) -> document(census, key);
            case Counted.Flat _ -> flat(key);
            case Counted.Unanswered _ ->
                throw new ApiException(
                        Problem.of(ProblemKind.UNCOUNTED, "no leader responded with a count; retry later"));
            case Counted.Busy _ ->
                throw new ApiException(Problem.of(ProblemKind.BUSY, "earlier counts are still pending; retry later"));
        };
    }

    private CountDocument document(Census census, byte @Nullable [] key) throws ApiException {
        Summary summary = census.summary();
        View view = node.view();
        Entry entry = key == null ? null : entries.get(view, key, Scope.SWARM);
        boolean same = root(view) == summary.root();
        return new CountDocument(
                summary.live(),
                summary.groups(),
                Encodings.hex(summary.root()),
                share(summary),
                load(summary),
                ageMillis(summary, node),
                census.partial(),
                census.height(),
                census.reach(),
                summary.missing(),
                entry == null ? null : Version.text(entry.version()),
                entry == null || !same ? null : Integer.valueOf(summary.holders()));
    }

    private CountDocument flat(byte @Nullable [] key) throws ApiException {
        View view = node.view();
        Entry entry = key == null ? null : entries.get(view, key, Scope.SWARM);
        return new CountDocument(
                view.roster().live(),
                1,
                Encodings.hex(root(view)),
                null,
                null,
                null,
                false,
                0,
                0,
                0,
                entry == null ? null : Version.text(entry.version()),
                null);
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
