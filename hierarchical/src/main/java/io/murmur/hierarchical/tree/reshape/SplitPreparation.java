package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.reshape.MembersByLocation.Neighbour;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.List;

/**
 * Lets the deputy that would lead a half greet that half before the split. Each vote needs a pair key, and a late agent
 * takes seconds for so many greetings.
 */
public final class SplitPreparation {
    private static final int GREETINGS_MAX = 8;

    private SplitPreparation() {}

    /** Returns whether this agent is a late deputy of a group that is three quarters full. */
    public static boolean isNeeded(AgentContext local, LocalGroups groups) {
        LocalGroup group = local.latenessNanos() > 0 && local.host().provesSenders() ? groups.at(0) : null;
        return group != null
                && group.isLed()
                && group.election().deputies().contains(local.id())
                && 4 * local.roster().live()
                        >= 3 * groups.settings().formation().groupMax();
    }

    /** Runs once per report interval, while it is needed. */
    public static void tick(AgentContext local, LocalGroups groups, Summaries summaries) {
        List<Neighbour> sorted = new MembersByLocation(local, groups, summaries).all(0);
        List<Contact> members = sorted.stream().map(Neighbour::contact).toList();
        int border = MembersByLocation.border(sorted);
        List<Contact> half = members.indexOf(groups.self()) < border
                ? members.subList(0, border)
                : members.subList(border, members.size());
        LocalGroup group = groups.at(0);
        if (group != null
                && GroupSplit.firstNode(
                                group.election().leader(), group.election().deputies(), half)
                        .filter(groups.self()::equals)
                        .isPresent()) {
            half.stream()
                    .filter(member -> member.id() != local.id() && group.needsGreeting(member.id()))
                    .limit(GREETINGS_MAX)
                    .forEach(member ->
                            local.send(member.address(), TreeCodec.wrap(new TreeMessage.GroupRequest(group.group()))));
        }
    }
}
