package io.murmur.ledger.placement;

import io.murmur.ledger.state.Sharding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plans replica placement. Each leader computes the plan independently; equal member records give equal plans.
 *
 * <p>The algorithm is rendezvous hashing with bounded loads. It prefers the zone that the shard uses least, then agents
 * below their even share, then the highest hash. Adding an agent therefore moves few replicas.
 */
public final class ShardPlacement {

    /** Replaces one member with another. */
    public record Swap(LedgerPeer out, LedgerPeer in) {}

    private ShardPlacement() {}

    /** Returns the members of each shard: {@code replicas} of them, unless there are fewer agents. */
    public static List<List<LedgerPeer>> plan(Collection<MemberRecord> agents, int shards, int replicas) {
        int share = Math.max(1, shards * replicas / Math.max(1, agents.size()));
        Map<LedgerPeer, Integer> loads = new HashMap<>();
        List<List<LedgerPeer>> plan = new ArrayList<>();
        for (int shard = 0; shard < shards; shard++) {
            String salt = shard + "/";
            List<MemberRecord> free = new ArrayList<>(agents);
            List<String> zones = new ArrayList<>();
            List<LedgerPeer> members = new ArrayList<>();
            Comparator<MemberRecord> bestFirst = Comparator.<MemberRecord>comparingInt(
                            agent -> agent.zone().isEmpty() ? 0 : Collections.frequency(zones, agent.zone()))
                    .thenComparingInt(agent -> Math.max(share - 1, loads.getOrDefault(agent.peer(), 0)))
                    .thenComparingLong(
                            agent -> ~Sharding.hash(salt + agent.peer().name()));
            while (members.size() < replicas && !free.isEmpty()) {
                MemberRecord best = Collections.min(free, bestFirst);
                free.remove(best);
                zones.add(best.zone());
                members.add(best.peer());
                loads.merge(best.peer(), 1, Integer::sum);
            }
            plan.add(members);
        }
        return plan;
    }

    /**
     * Returns the next swap. The number of members never changes. Unresponsive members are replaced first, and a
     * responsive one only if all respond, so a new member that fails immediately cannot cost the quorum.
     */
    public static Optional<Swap> next(List<LedgerPeer> members, Set<LedgerPeer> silent, List<LedgerPeer> planned) {
        if (2 * silent.size() >= members.size()) {
            return Optional.empty();
        }
        Optional<LedgerPeer> in =
                planned.stream().filter(peer -> !members.contains(peer)).findFirst();
        return members.stream()
                .filter(member -> !planned.contains(member) && (silent.isEmpty() || silent.contains(member)))
                .findFirst()
                .flatMap(out -> in.map(newcomer -> new Swap(out, newcomer)));
    }
}
