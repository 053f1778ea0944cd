package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.LeaderChecks;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Authorises the senders of orders. An agent obeys only known members of its group, including dead and departed ones.
 * If senders are proven, it also requires the signature of the group's leader.
 */
public final class SenderChecks {
    private static final int FORWARDED_MAX = 8;

    private final AgentContext local;
    private final LocalGroups groups;

    /** The signatures of unknown leaders, by the member that forwarded them, oldest first. */
    private Map<Long, TreeMessage.OrderSignature> forwarded = Collections.emptyMap();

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

    /**
     * Checks the signature of an order that {@code validate} has accepted. Returns the order to apply and forward, or
     * null after reporting why not. An invalid signature is never forwarded, so one that arrives proves a fault.
     */
    public TreeMessage.@Nullable Order authorise(TreeMessage.Order order, long from) {
        TreeMessage.OrderSignature signature = order.signature();
        boolean valid = signature != null && new OrderSignatures(local).isValid(order, signature);
        LocalGroup membership = groups.of(order.group());
        if (!local.host().provesSenders() || membership == null) {
            return valid ? order : order.signed(null);
        }
        if (signature == null || !valid) {
            local.refuse(from, signature == null ? Refusal.UNAUTHORISED : Refusal.FORGED_ORDER);
        } else if (isLeader(membership, signature.signer())
                || isNewcomer(membership)
                || isSeconded(membership, signature, from)
                || isConfirmed(membership, order, signature.signer(), from)) {
            return order;
        } else if (membership.isLed()) {
            local.refuse(from, Refusal.UNAUTHORISED);
        } else {
            local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.NOT_THE_LEADER));
        }
        return null;
    }

    /**
     * Returns whether this agent has just joined, and has yet to hear from a leader. A growing group splits before
     * that, and may have too few other members to confirm the order.
     */
    private static boolean isNewcomer(LocalGroup membership) {
        return membership.election().lastLeader() == HardState.NO_MEMBER
                && membership.election().configuration().members().size() == 0;
    }

    /** A unit's non-voters know its leader only from the descriptor. */
    private boolean isLeader(LocalGroup membership, long agent) {
        Descriptor unit = membership.level() == 0 || membership.isLed()
                ? null
                : groups.tree().unit(membership.level());
        return membership.election().lastLeader() == agent || (unit != null && unit.numberOf(agent) == 0);
    }

    /**
     * Returns whether two members besides the signer have forwarded an order. That suffices for an agent without a
     * leader, which has just joined or restarted, or has missed an election.
     */
    private boolean isSeconded(LocalGroup membership, TreeMessage.OrderSignature signature, long from) {
        if (membership.isLed() || from == signature.signer()) {
            return false;
        }
        if (forwarded.isEmpty()) {
            forwarded = new LinkedHashMap<>();
        }
        forwarded.remove(from);
        if (forwarded.containsValue(signature)) {
            forwarded = Collections.emptyMap();
            return true;
        }
        forwarded.put(from, signature);
        assert from != signature.signer() && Collections.frequency(forwarded.values(), signature) == 1
                : "a signer seconds itself, or a seconded order was not obeyed";
        if (forwarded.size() > FORWARDED_MAX) {
            forwarded.remove(forwarded.keySet().iterator().next());
        }
        return false;
    }

    /**
     * Returns whether two peers name the signer as their leader, and asks some if not. Peers that have applied the
     * order respond with it instead.
     */
    private boolean isConfirmed(LocalGroup membership, TreeMessage.Order order, long signer, long from) {
        if (membership.isLed() || membership.level() > 0) {
            return false;
        }
        List<Contact> peers = new ArrayList<>();
        local.roster().forEach(member -> {
            if (member.status().live() && member.id() != local.id() && member.id() != signer) {
                peers.add(new Contact(member.id(), member.address()));
            }
        });
        // the same choice for each response, and another for each agent
        peers.sort(Comparator.comparingLong(
                peer -> peer.id() == from ? Long.MIN_VALUE : SplitMix64.next(peer.id() ^ local.id())));
        Descriptor claimed = new Descriptor(
                order.group(), 0, 0, 0, List.of(new Contact(signer, local.self().address())));
        List<Contact> witnesses = peers.subList(0, Math.min(peers.size(), LeaderChecks.WITNESSES_MAX));
        return groups.leaderChecks().confirms(new LeaderChecks.Claim(from, claimed, order), witnesses, 2);
    }

    /** Returns why an address list is rejected, or null. */
    public TreeEvent.@Nullable Reason validate(TreeMessage.AddressList addresses, long from) {
        LocalGroup membership = groups.electing(addresses.unit());
        if (membership == null || membership.level() == 0) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        // a founder that had no vote in the unit that split knows its leader only as a node
        return groups.wasNode(membership.replaced(), from) ? null : validate(membership, from);
    }

    private @Nullable LocalGroup at(long group, int level) {
        LocalGroup membership = groups.of(group);
        return membership == null || membership.level() != level ? null : membership;
    }

    /** Rejects a sender that is no known member. If it is only new, another member will forward the same order. */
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
