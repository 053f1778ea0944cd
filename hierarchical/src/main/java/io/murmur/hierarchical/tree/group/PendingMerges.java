package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The lasting groups that this leader has ordered to merge, until one of their nodes responds from this tree. That node
 * accounts for the other members. A group without such a node was cut off as it moved, and is recorded as lost.
 */
public final class PendingMerges {
    private final AgentContext local;
    private final LocalGroups groups;
    private final List<Pending> pending = new ArrayList<>(0);

    private record Pending(Descriptor group, long orderedNanos) {}

    PendingMerges(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    public void add(Descriptor group) {
        if (group.level() == 0 && !group.isEphemeral()) {
            pending.add(new Pending(group, local.nowNanos()));
        }
    }

    /** Runs in each tick of a leader at level 1. Passes each group that is late to the consumer. */
    public void tick(LongConsumer late) {
        FormationSettings settings = groups.settings().formation();
        Directory directory = groups.tree().directory(1);
        for (Pending each : List.copyOf(pending)) {
            long group = each.group.group();
            long ageNanos = local.nowNanos() - each.orderedNanos;
            if (directory == null || directory.find(group) != null || ageNanos > settings.holdDownNanos()) {
                pending.remove(each); // it has missed the order, or this agent has not led meanwhile
            } else if (ageNanos > settings.vanishedNanos() + local.patienceNanos()) {
                pending.remove(each);
                groups.absences()
                        .losses()
                        .record(new Loss(group, Loss.State.SILENT, local.wallMillis(), each.group.node(0)));
            } else {
                each.group.nodes().forEach(this::request);
                if (ageNanos > settings.reportNanos()) {
                    late.accept(group);
                }
            }
        }
    }

    private void request(Contact node) {
        long top = groups.tree().chain().getLast().group();
        local.send(node.address(), TreeCodec.wrap(new TreeMessage.GroupRequest(top)));
    }

    /** Handles the response of an agent that reaches the top of this tree. */
    void onResponse(long from) {
        pending.removeIf(each -> each.group.numberOf(from) >= 0);
    }
}
