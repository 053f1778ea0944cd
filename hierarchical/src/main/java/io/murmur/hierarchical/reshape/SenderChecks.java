package io.murmur.hierarchical.reshape;

import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import org.jspecify.annotations.Nullable;

/**
 * Authorises the senders of orders. An agent obeys only known members of its group, including dead and departed ones.
 * The sender is taken from the datagram's header.
 */
public final class SenderChecks {
    private final AgentContext local;
    private final LocalGroups groups;

    public SenderChecks(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Returns why a split order is rejected, or null. */
    public TreeEvent.@Nullable Reason validate(TreeMessage.Split order, long from) {
        boolean consistent = isNew(order.half(), order)
                && isNew(order.other(), order)
                && order.half().group() != order.other().group()
                && order.above().level() == order.level() + 1;
        TreeEvent.Reason rejection = validate(at(order.group(), order.level()), from);
        return rejection != null || consistent ? rejection : TreeEvent.Reason.DOES_NOT_ADD_UP;
    }

    private static boolean isNew(TreeMessage.Split.Half half, TreeMessage.Split order) {
        return half.group() != 0 && half.group() != order.group();
    }

    /** Returns why a merge order is rejected, or null. */
    public TreeEvent.@Nullable Reason validate(TreeMessage.Merge order, long from) {
        LocalGroup membership = at(order.group(), order.into().level());
        TreeEvent.Reason rejection = isParentLeader(membership, from) ? null : validate(membership, from);
        boolean consistent = order.into().group() != order.group();
        return rejection != null || consistent ? rejection : TreeEvent.Reason.DOES_NOT_ADD_UP;
    }

    /**
     * Returns whether the sender leads the parent unit of a group that this agent leads. A group that is to merge never
     * becomes a voter there, so its leader may know the unit's leader only from the descriptor.
     */
    public boolean isParentLeader(@Nullable LocalGroup membership, long from) {
        LocalGroup up = membership == null || !membership.leads() ? null : groups.at(membership.level() + 1);
        Descriptor unit = up == null || up.isLed() ? null : groups.tree().unit(up.level());
        return (up != null && up.election().leader() == from) || (unit != null && unit.numberOf(from) == 0);
    }

    /** Returns why an address list is rejected, or null. */
    public TreeEvent.@Nullable Reason validate(TreeMessage.AddressList addresses, long from) {
        LocalGroup membership = groups.electing(addresses.unit());
        return validate(membership == null || membership.level() == 0 ? null : membership, from);
    }

    private @Nullable LocalGroup at(long group, int level) {
        LocalGroup membership = groups.of(group);
        return membership == null || membership.level() != level ? null : membership;
    }

    private TreeEvent.@Nullable Reason validate(@Nullable LocalGroup membership, long from) {
        if (membership == null) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        boolean member = membership.level() == 0 ? isGroupMember(membership, from) : isUnitMember(membership, from);
        return member ? null : TreeEvent.Reason.STRANGER;
    }

    /**
     * Returns whether an agent is a member of the level-0 group. After a restart, only the persisted configuration
     * identifies the members.
     */
    private boolean isGroupMember(LocalGroup membership, long from) {
        return local.roster().find(from) != null
                || membership.election().configuration().contains(from);
    }

    /**
     * Returns whether an agent belongs to a unit: as a voter, as a node of the unit or of one of its groups, or as the
     * leader or a voter of the unit's predecessor.
     */
    private boolean isUnitMember(LocalGroup membership, long agent) {
        Descriptor unit = groups.tree().unit(membership.level());
        return membership.election().configuration().contains(agent)
                || (unit != null && unit.numberOf(agent) >= 0)
                || isNodeIn(groups.tree().directory(membership.level()), agent)
                || groups.wasVoterOrLeader(membership.replaced(), agent);
    }

    private static boolean isNodeIn(@Nullable Directory directory, long agent) {
        for (int i = 0; directory != null && i < directory.size(); i++) {
            if (directory.at(i).numberOf(agent) >= 0) {
                return true;
            }
        }
        return false;
    }
}
