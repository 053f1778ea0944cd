package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.swarm.TreeDocuments.GroupDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.NodeDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.SummaryDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.TreeDocument;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

@Command(name = "tree", description = "Show the groups above this agent, with their leaders and deputies.")
public final class TreeCommand extends ApiCommand {
    @Override
    public Integer call() {
        show(client().get("/v1/tree"), TreeDocument.class, TreeCommand::print);
        return 0;
    }

    private static void print(TreeDocument tree, PrintWriter out) {
        if (tree.groups().isEmpty()) {
            out.println(tree.self().label() + " has not joined a group yet");
            return;
        }
        int depth = 0;
        for (GroupDocument group : tree.groups().reversed()) {
            String indent = "   ".repeat(depth);
            out.println(indent + heading(group));
            List<NodeDocument> nodes = listedNodes(group, tree.self());
            boolean last = group.level() == 0;
            for (NodeDocument node : nodes) {
                boolean end = last && node.equals(nodes.getLast());
                out.println(indent + (end ? "└─ " : "├─ ") + line(node, group));
            }
            depth++;
        }
        out.println(
                tree.cutOff() ? "cut off: no contact with the top-level leader" : "connected to the top-level leader");
    }

    private static String heading(GroupDocument group) {
        SummaryDocument summary = group.summary();
        return (group.level() == 0 ? "group " : "unit of level " + group.level() + " ") + group.group() + ", term "
                + group.term()
                + (group.zone().isEmpty() ? "" : ", mostly in " + group.zone())
                + (group.members() == null ? "" : ", " + group.members() + " members")
                + (summary == null ? "" : format(summary));
    }

    private static String format(SummaryDocument summary) {
        return String.format(Locale.ROOT, ", %d live below, %.0f %% in sync", summary.live(), 100 * summary.share());
    }

    /** Returns the leader, then the deputies, then this agent if it is neither. */
    private static List<NodeDocument> listedNodes(GroupDocument group, NodeDocument self) {
        List<NodeDocument> listed = new ArrayList<>();
        NodeDocument leader = group.leader();
        if (leader != null) {
            listed.add(leader);
        }
        List<NodeDocument> others = new ArrayList<>(group.deputies().isEmpty() ? group.nodes() : group.deputies());
        if (group.role() != null) {
            others.add(self);
        }
        for (NodeDocument other : others) {
            if (listed.stream().noneMatch(one -> one.id().equals(other.id()))) {
                listed.add(other);
            }
        }
        return listed;
    }

    private static String line(NodeDocument node, GroupDocument group) {
        NodeDocument leader = group.leader();
        boolean leads = leader != null && leader.id().equals(node.id());
        boolean deputy = group.deputies().stream().anyMatch(one -> one.id().equals(node.id()));
        String role = leads ? "leader" : deputy ? "deputy" : "member";
        return node.label() + (node.address() == null ? "" : " " + node.address()) + "  " + role
                + (leads && group.acts() ? ", acts" : "")
                + (node.self() ? ", this agent" : "");
    }
}
