package io.murmur.sidecar.swarm;

import io.murmur.hierarchical.gather.query.UnitQuery;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.sidecar.gather.Covered;
import io.murmur.sidecar.gather.GatherParameters;
import io.murmur.sidecar.gather.RecentGathers;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.swarm.UnitDocuments.SubtreeDocument;

/** Describes any unit of the tree, from a recent gather. Calls block. */
final class Units {
    private final Node node;
    private final RecentGathers recent;

    Units(Node node) {
        this.node = node;
        this.recent = new RecentGathers(node);
    }

    /** Describes the unit with this id, or the highest one for {@code top}. */
    SubtreeDocument describe(String name) throws ApiException {
        KnownTree tree = new Trees(node).view().tree();
        Descriptor top = tree.unit(tree.top());
        long id = name.equals("top") && top != null
                ? top.group()
                : GatherParameters.id(name).orElseThrow(() -> unknown(name));
        Covered<UnitQuery.Answer> gathered = recent.get(new UnitQuery(id));
        SubtreeDocument found = SubtreeDocument.of(id, gathered, node.self().id());
        if (found != null) {
            return found;
        }
        if (gathered.coverage().partial()) {
            throw new ApiException(Problem.of(
                    ProblemKind.PARTIAL,
                    "the answer lacks the group " + name + ": "
                            + gathered.coverage().explanation()));
        }
        throw unknown(name);
    }

    private static ApiException unknown(String name) {
        return new ApiException(
                Problem.notFound("the tree has no group " + name + "; groups get new ids when they split or merge"));
    }
}
