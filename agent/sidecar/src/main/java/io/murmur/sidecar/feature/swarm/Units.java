package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.query.gather.question.UnitQuery;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.swarm.UnitDocuments.SubtreeDocument;
import io.murmur.sidecar.host.node.Node;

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
            throw new ApiException(
                    ProblemKind.PARTIAL,
                    "the answer lacks the group " + name + ": "
                            + gathered.coverage().explanation());
        }
        throw unknown(name);
    }

    private static ApiException unknown(String name) {
        return new ApiException(
                Problem.notFound("the tree has no group " + name + "; groups get new ids when they split or merge"));
    }
}
