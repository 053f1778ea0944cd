package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Announces that a group is gone, so that it never counts as lost. A leaving agent does so once all other members of
 * its group have left too, and likewise for each unit above whose groups are all gone.
 */
final class GroupLeaves {
    private static final long CHECK_NANOS = 100_000_000L;

    /** How often each announcement is sent. Nothing acknowledges it, because the agent is about to stop. */
    private static final int COPIES = 3;

    private static final int CHECKS_PER_HINT = 3;

    private final AgentContext local;
    private final LocalGroups groups;
    private final int[] sent = new int[Descriptor.LEVEL_MAX];
    private int checks;

    GroupLeaves(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Sends what is due, and repeats until the agent stops. */
    void fire() {
        List<Descriptor> chain = groups.tree().chain();
        for (int level = 0; level + 1 < chain.size() && isGone(chain.get(level)); level++) {
            if (sent[level] < COPIES) {
                sent[level]++;
                announce(chain.get(level), chain.get(level + 1));
            }
        }
        if (local.lifecycle() != Lifecycle.LEFT) {
            if (++checks % CHECKS_PER_HINT == 0
                    && local.peers() < local.roster().size() / 2) {
                SeedHints.introducePeer(local, groups.tree());
            }
            local.schedule(CHECK_NANOS, Timer.token(TimerKinds.GROUP_LEAVE, 0));
        }
    }

    private boolean isGone(Descriptor group) {
        if (group.level() == 0) {
            return isLastMember();
        }
        Directory directory = groups.tree().directory(group.level());
        long own = groups.tree().chain().get(group.level() - 1).group();
        return directory != null
                && directory.unit() == group.group()
                && directory.find(own) != null
                && IntStream.range(0, directory.size())
                        .mapToLong(i -> directory.at(i).group())
                        .allMatch(child ->
                                child == own || groups.absences().losses().isGone(child));
    }

    /**
     * Returns whether all other members have left. A dead one may return, so its group must count as lost instead.
     * After a restart the roster may be incomplete, so every voter must be in it.
     */
    private boolean isLastMember() {
        LocalGroup own = groups.at(0);
        Ids voters = own == null ? Ids.NONE : own.election().configuration().members();
        return local.peers() == 0
                && local.roster().dead() == 0
                && voters.size() > 0
                && Arrays.stream(voters.toArray()).allMatch(id -> local.roster().find(id) != null);
    }

    private void announce(Descriptor group, Descriptor parent) {
        assert local.peers() == 0 && local.roster().dead() == 0 : "a group is gone before all members have left";
        LocalGroup membership = groups.of(parent.group());
        Stream.concat(
                        Stream.ofNullable(membership == null ? null : membership.leader()),
                        parent.nodes().stream().limit(Descriptor.BRIEF_NODES))
                .distinct()
                .filter(node -> node.id() != local.id())
                .forEach(node ->
                        local.sendUrgent(node.address(), TopCodec.wrap(new TopMessage.GroupLeave(group.group()))));
    }
}
