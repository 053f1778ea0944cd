package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.RecentGroups;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.ValueInterner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Retains the orders that dissolved recent groups, to redirect agents that still use their ids. */
final class DissolvedGroups {
    private static final int RETAINED_MAX = 16;
    /** A split has a form without founders, and one with those of each half. */
    private static final int FORMS_MAX = 3;
    /** The maximum number of groups in one redirect: the agent's own and its successors. */
    private static final int FOLLOWED_MAX = 5;

    private final ValueInterner interner;
    private final RecentGroups<Orders> dissolved = new RecentGroups<>(RETAINED_MAX);

    private record Orders(List<TreeMessage> forms, long receivedNanos) {}

    /**
     * Starts empty.
     *
     * @param interner deduplicates orders among the agents of one host
     */
    DissolvedGroups(ValueInterner interner) {
        this.interner = interner;
    }

    /** Records an order that dissolved a group. */
    void remember(long group, TreeMessage order, long nowNanos) {
        assert !(order instanceof TreeMessage.Split split) || split.relayTo().isEmpty() : "a redirect would be relayed";
        List<TreeMessage> known = orders(group);
        if (known.isEmpty() || (listsFounders(order) && known.size() < FORMS_MAX && !known.contains(order))) {
            List<TreeMessage> more = new ArrayList<>(known);
            more.add(interner.intern(order));
            known = List.copyOf(more);
        }
        assert !known.isEmpty() && known.size() <= FORMS_MAX : "retains no form of an order, or too many";
        dissolved.put(group, new Orders(known, nowNanos));
    }

    void forget(long group) {
        if (contains(group)) {
            dissolved.put(group, new Orders(List.of(), Long.MIN_VALUE));
        }
    }

    boolean wasOrderedSince(long group, long nanos) {
        Orders known = dissolved.get(group);
        return known != null && known.receivedNanos >= nanos;
    }

    /** Returns whether an order lists founders. Without them, one order describes both halves. */
    private static boolean listsFounders(TreeMessage order) {
        return order instanceof TreeMessage.Split founding
                && founding.founders().size() > 0;
    }

    private List<TreeMessage> orders(long group) {
        Orders known = dissolved.get(group);
        return known == null ? List.of() : known.forms;
    }

    /** Returns a split order for either half of a group, or null. */
    TreeMessage.@Nullable Split split(long group) {
        List<TreeMessage> known = orders(group);
        return !known.isEmpty() && known.getFirst() instanceof TreeMessage.Split order ? order : null;
    }

    /** Returns whether a group is known to be dissolved. */
    boolean contains(long group) {
        return !orders(group).isEmpty();
    }

    /**
     * If a group is dissolved, sends the agent the order that dissolved it, and those that dissolved its successors.
     * Returns whether it is dissolved.
     */
    boolean redirect(long group, long agent, Reply reply) {
        if (!contains(group)) {
            return false;
        }
        List<Long> followed = new ArrayList<>(List.of(group));
        for (int i = 0; i < Math.min(followed.size(), FOLLOWED_MAX); i++) {
            List<TreeMessage> known = orders(followed.get(i));
            if (!known.isEmpty()) {
                TreeMessage order = orderFor(known, agent);
                reply.addTogether(TreeCodec.wrapSigned(order));
                followed.addAll(successors(order));
            }
        }
        return true;
    }

    private static List<Long> successors(TreeMessage order) {
        return switch (order) {
            case TreeMessage.Split founding ->
                List.of(founding.half().group(), founding.other().group());
            case TreeMessage.Merge merger -> List.of(merger.into().group());
            default -> List.of();
        };
    }

    /**
     * Picks the order to send. A founder needs the one that lists it. If both are known and neither lists the agent,
     * the brief form suffices.
     */
    private static TreeMessage orderFor(List<TreeMessage> known, long agent) {
        for (TreeMessage order : known) {
            if (order instanceof TreeMessage.Split founding
                    && founding.founders().contains(agent)) {
                return order;
            }
        }
        TreeMessage any = known.getFirst();
        return known.size() > 1 && any instanceof TreeMessage.Split founding ? founding.brief() : any;
    }
}
