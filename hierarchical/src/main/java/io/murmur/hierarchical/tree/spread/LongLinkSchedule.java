package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.host.AgentContext;
import java.util.List;

/** Opens the long links that repair what the multicast missed. Created for one tick, so an idle agent holds none. */
public record LongLinkSchedule(AgentContext local, KnownTree tree) {
    /** In report intervals: a group of 100 opens about as many links through its members as through its nodes. */
    private static final int MEMBER_PERIOD = 12;

    /** While updates stream, states always differ, and each link costs a relay a repair. */
    private static final int STREAM_PERIOD = 8 * MEMBER_PERIOD;

    /** The leader of a larger unit is spared, because it is the busiest agent. */
    private static final int NODES_WITH_LEADER = 3;

    /**
     * Runs once per report interval. A node opens a link every time. The other members take turns, because the nodes
     * may all withhold an entry.
     */
    public void tick(long reportNanos, boolean streaming) {
        int known = tree.directories().size();
        Directory directory =
                known == 0 ? null : tree.directory(1 + local.random().nextInt(known));
        Descriptor unit = tree.unit(1);
        // by position, so that no interval passes without links; ids would leave gaps
        long turn = local.nowNanos() / reportNanos
                + (local.group() >>> 2)
                + local.roster().slotOf(local.id());
        if (directory != null && directory.size() > 0) {
            open(directory.at(local.random().nextInt(directory.size())).nodes());
        } else if (directory == null && unit != null && turn % (streaming ? STREAM_PERIOD : MEMBER_PERIOD) == 0) {
            List<Contact> nodes = unit.nodes();
            open(nodes.size() > NODES_WITH_LEADER ? nodes.subList(1, nodes.size()) : nodes);
        }
    }

    private void open(List<Contact> nodes) {
        Contact node = nodes.isEmpty() ? null : nodes.get(local.random().nextInt(nodes.size()));
        if (node != null && !local.roster().isLive(node.id())) { // a former peer stays in the roster
            local.openLink(node.address(), node.id());
        }
    }
}
