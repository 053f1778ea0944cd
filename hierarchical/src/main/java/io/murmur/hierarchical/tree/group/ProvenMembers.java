package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The live members of a level-0 group that have shown themselves to its leader. Any member can invent others in gossip,
 * and those must neither become voters nor make the group split. Nor must a member that cannot be reached.
 */
final class ProvenMembers {
    /** The maximum number of requests at each of the leader's timers. */
    private static final int REQUESTS_MAX = 16;

    private final AgentContext local;
    private final Set<Long> proven = new LinkedHashSet<>();
    private final List<Member> unproven = new ArrayList<>();
    /** The roster from which {@link #ids} and {@link #unproven} derive; null if they are outdated. */
    private @Nullable Roster roster;

    private Ids ids = Ids.NONE;

    /** The members that the last requests went to. */
    private Ids requested = Ids.NONE;

    /** Starts with the voters, which an earlier leader has admitted. */
    ProvenMembers(AgentContext local, Ids voters) {
        this.local = local;
        proven.add(local.id());
        Arrays.stream(voters.toArray()).forEach(proven::add);
    }

    /** Returns whether the member is new. */
    boolean add(long member) {
        boolean added = local.roster().find(member) != null && proven.add(member);
        roster = added ? null : roster;
        return added;
    }

    boolean contains(long member) {
        return proven.contains(member);
    }

    int size() {
        update();
        return local.roster().live() - unproven.size();
    }

    /** Returns up to {@link Ids#MAX} of them, and only lasting ones if there are any. */
    Ids ids() {
        update();
        return ids;
    }

    /**
     * Sends requests to some of the other live members, and probes those that ignored the last one. Invented members
     * can outnumber the real ones, whose regular probes would then take minutes to reach them all.
     */
    void request() {
        update();
        int first = unproven.size() > REQUESTS_MAX ? local.random().nextInt(unproven.size()) : 0;
        long[] targets = new long[Math.min(unproven.size(), REQUESTS_MAX)];
        for (int i = 0; i < targets.length; i++) {
            Member member = unproven.get((first + i) % unproven.size());
            local.send(member.address(), TreeCodec.wrap(new TreeMessage.GroupRequest(local.group())));
            targets[i] = member.id();
            if (requested.contains(member.id())) {
                local.probe(member.id());
            }
        }
        requested = Ids.of(targets);
    }

    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    private void update() {
        Roster current = local.roster();
        if (current == roster) {
            return;
        }
        roster = current;
        unproven.clear();
        LongStream.Builder live = LongStream.builder();
        current.forEach(member -> {
            if (!member.status().live()) {
                return;
            }
            if (proven.contains(member.id())) {
                live.add(member.id());
            } else {
                unproven.add(member);
            }
        });
        long[] all = live.build().toArray();
        long[] lasting =
                Arrays.stream(all).filter(id -> !current.isEphemeral(id)).toArray();
        ids = Ids.of(Arrays.stream(lasting.length == 0 ? all : lasting)
                .limit(Ids.MAX)
                .toArray());
        if (proven.size() > 2 * Ids.MAX) {
            proven.removeIf(member -> current.find(member) == null);
        }
    }
}
