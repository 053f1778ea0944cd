package io.murmur.hierarchical.reshape;

import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What became of groups that have ended, and what to tell agents that still use their ids. */
final class EndedGroups {
    private static final int REMEMBERED_MAX = 16;
    /** Groups that are looked up to answer one agent: its own, and those that came from it. */
    private static final int FOLLOWED_MAX = 5;

    private final ValueInterner interner;
    private Map<Long, List<TreeMessage>> ended = Collections.emptyMap();

    /**
     * Remembers nothing yet.
     *
     * @param interner lets agents of one host hold an order once
     */
    EndedGroups(ValueInterner interner) {
        this.interner = interner;
    }

    /** Remembers an order that ended a group. */
    void remember(long group, TreeMessage order) {
        List<TreeMessage> known = ended.getOrDefault(group, List.of());
        if (known.isEmpty() || (founds(order) && !known.contains(order))) {
            List<TreeMessage> more = new ArrayList<>(known);
            more.add(interner.shared(order));
            put(group, List.copyOf(more));
        }
    }

    /** Returns whether an order lists founders. Otherwise one order says all about both halves. */
    private static boolean founds(TreeMessage order) {
        return order instanceof TreeMessage.Founding founding
                && founding.founders().size() > 0;
    }

    private void put(long group, List<TreeMessage> orders) {
        if (ended.isEmpty()) {
            ended = new LinkedHashMap<>();
        }
        ended.put(group, orders);
        if (ended.size() > REMEMBERED_MAX) {
            ended.remove(ended.keySet().iterator().next());
        }
    }

    /** Returns an order that split a group, for either half, or null. */
    TreeMessage.@Nullable Founding split(long group) {
        List<TreeMessage> known = ended.getOrDefault(group, List.of());
        return !known.isEmpty() && known.getFirst() instanceof TreeMessage.Founding order ? order : null;
    }

    /** Returns whether it is known what became of a group. */
    boolean recalls(long group) {
        return ended.containsKey(group);
    }

    /**
     * Answers an agent that uses a group's id, if that group has ended, and follows the later changes of the groups
     * that came from it. Returns whether the group has ended.
     */
    boolean met(long group, long speaker, Reply reply) {
        List<Long> followed = new ArrayList<>(List.of(group));
        for (int i = 0; i < Math.min(followed.size(), FOLLOWED_MAX); i++) {
            @Nullable List<TreeMessage> known = ended.get(followed.get(i));
            if (known != null) {
                TreeMessage order = told(known, speaker);
                reply.say(TreeCodec.wrap(order));
                followed.addAll(successors(order));
            }
        }
        return ended.containsKey(group);
    }

    private static List<Long> successors(TreeMessage order) {
        return switch (order) {
            case TreeMessage.Founding founding ->
                List.of(founding.half().group(), founding.other().group());
            case TreeMessage.Merger merger -> List.of(merger.into().group());
            default -> List.of();
        };
    }

    /**
     * Picks the order to send. A founder needs the one that lists it. If both are known and neither lists the speaker,
     * the short form is enough.
     */
    private static TreeMessage told(List<TreeMessage> known, long speaker) {
        for (TreeMessage order : known) {
            if (order instanceof TreeMessage.Founding founding
                    && founding.founders().contains(speaker)) {
                return order;
            }
        }
        TreeMessage any = known.getFirst();
        return known.size() > 1 && any instanceof TreeMessage.Founding founding ? founding.brief() : any;
    }
}
