package io.murmur.hierarchical.top;

import io.murmur.hierarchical.group.FormationSettings;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.TopCodec;
import io.murmur.hierarchical.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import java.util.List;

/**
 * Passes the seeds of followers to the leader of their tree. Only that leader searches for other trees, and its own
 * seeds may all be in this one.
 */
public final class SeedHints {
    private SeedHints() {}

    /**
     * Runs once per report interval, and rarely sends: a tree of any size sends its leader a few hints per interval.
     *
     * @param reach the highest level with a reachable leader, or -1
     */
    public static void tick(
            AgentContext local, KnownTree tree, int reach, List<Address> seeds, FormationSettings settings) {
        Descriptor top = seeds.isEmpty() || reach < 0 ? null : tree.unit(reach);
        Contact leader = top == null ? null : top.node(0);
        if (leader == null || leader.id() == local.id()) {
            return;
        }
        double agentsMin = local.roster().live() * Math.pow(Math.max(2, settings.groupMin()), reach);
        if (local.random().nextDouble() * agentsMin >= 1) {
            return;
        }
        Address seed = seeds.get(local.random().nextInt(seeds.size()));
        if (!local.roster()
                .any(member -> member.status().live() && member.address().equals(seed))) {
            local.send(leader.address(), TopCodec.wrap(new TopMessage.SeedHint(seed)));
        }
    }
}
