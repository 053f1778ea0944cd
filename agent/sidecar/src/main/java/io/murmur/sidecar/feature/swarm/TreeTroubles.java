package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.lang.System.Logger;
import java.util.List;
import java.util.stream.Collectors;

/** Raises {@link Trouble#LOST} while groups are lost, and {@link Trouble#TREE} while the agent cannot reach the top. */
public final class TreeTroubles implements Feature {
    /** Consecutive one-second ticks without a top before the trouble. An election is known everywhere sooner. */
    private static final int TICKS_MIN = 5;

    static final int NAMED_MAX = 3;
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.swarm.TreeTroubles");

    private final Node node;
    private final LossLog losses = new LossLog();
    private int ticks;

    public TreeTroubles(Node node) {
        this.node = node;
    }

    @Override
    public void tick() {
        View view = node.view();
        TreeView tree = view.tree();
        if (tree == null || view.lifecycle().leaving()) {
            return;
        }
        Troubles troubles = node.troubles();
        losses.update(tree.lost()).forEach(line -> LOG.log(line.level(), line.template(), line.group()));
        if (tree.lost().isEmpty()) {
            troubles.clear(Trouble.LOST, "every lost group was found or forgotten");
        } else {
            troubles.raise(Trouble.LOST, describe(tree.lost()));
        }
        boolean detached = view.hasState() && (tree.memberships().isEmpty() || tree.cutOff());
        ticks = detached ? Math.min(ticks + 1, TICKS_MIN) : 0;
        if (ticks == TICKS_MIN) {
            troubles.raise(Trouble.TREE, describe(tree));
        } else if (!detached) {
            troubles.clear(Trouble.TREE, "this agent's tree has a leader again");
        }
    }

    private static String describe(TreeView tree) {
        String cause = tree.memberships().isEmpty()
                ? "it is in no group"
                : tree.reach() < 0
                        ? "its group has no leader"
                        : "its unit at level " + (tree.reach() + 1) + " has no leader";
        return "this agent is cut off from the leader of the swarm: " + cause
                + "; check the network, and that the members have enough CPU";
    }

    private static String describe(List<MissingGroup> lost) {
        String named = lost.stream()
                .limit(NAMED_MAX)
                .map(group -> Encodings.hex(group.group()))
                .collect(Collectors.joining(", ", "", lost.size() > NAMED_MAX ? ", ..." : ""));
        return (lost.size() == 1 ? "a group is" : lost.size() + " groups are") + " lost (" + named
                + "): restart or reconnect the agents, or run `murmur forget --group "
                + Encodings.hex(lost.getFirst().group()) + "` if that group is gone for good";
    }
}
