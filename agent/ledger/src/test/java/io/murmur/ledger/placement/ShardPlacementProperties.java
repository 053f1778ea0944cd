package io.murmur.ledger.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ShardPlacementProperties {

    private static List<MemberRecord> agents(long seed, int count, int zones) {
        return IntStream.range(0, count)
                .mapToObj(i -> new MemberRecord(
                        new LedgerPeer(seed + "-" + i + "~0", ""),
                        zones == 0 ? "" : "z" + i % zones,
                        "",
                        List.of(),
                        List.of()))
                .toList();
    }

    @Property(tries = 50)
    void nineAgentsInThreeZonesGetOneReplicaEachInAnyOrder(@ForAll long seed) {
        List<MemberRecord> agents = agents(seed, 9, 3);
        var plan = ShardPlacement.plan(agents, 3, 3);
        assertEquals(plan, ShardPlacement.plan(agents.reversed(), 3, 3));
        assertEquals(9, plan.stream().flatMap(List::stream).distinct().count());
        plan.forEach(members -> assertEquals(
                3,
                agents.stream()
                        .filter(agent -> members.contains(agent.peer()))
                        .map(MemberRecord::zone)
                        .distinct()
                        .count()));
    }

    @Property(tries = 50)
    void loadsAreNearlyEven(@ForAll long seed) {
        Random random = new Random(seed);
        List<MemberRecord> agents = agents(seed, random.nextInt(3, 15), 0);
        List<LedgerPeer> placed = ShardPlacement.plan(agents, random.nextInt(1, 20), 3).stream()
                .flatMap(List::stream)
                .toList();
        agents.forEach(
                agent -> assertTrue(Collections.frequency(placed, agent.peer()) <= placed.size() / agents.size() + 3));
    }

    @Property(tries = 200)
    void aSwapLeavesAQuorumEvenIfTheNewcomerFails(@ForAll long seed) {
        Random random = new Random(seed);
        int replicas = random.nextInt(3, 8);
        List<MemberRecord> agents = agents(seed, 12, 0);
        List<LedgerPeer> members = new ArrayList<>(
                agents.stream().limit(replicas).map(MemberRecord::peer).toList());
        Set<LedgerPeer> silent = new HashSet<>(members.subList(random.nextInt(1, replicas + 1), replicas));
        boolean hadQuorum = 2 * silent.size() < replicas;
        var planned = ShardPlacement.plan(
                        agents.stream()
                                .filter(agent -> !silent.contains(agent.peer()))
                                .toList(),
                        1,
                        replicas)
                .getFirst();
        while (ShardPlacement.next(members, silent, planned).isPresent()) {
            ShardPlacement.Swap swap =
                    ShardPlacement.next(members, silent, planned).orElseThrow();
            members.remove(swap.out());
            silent.remove(swap.out());
            assertTrue(2 * (members.size() - silent.size()) > replicas);
            members.add(swap.in());
        }
        assertEquals(hadQuorum, members.containsAll(planned));
    }
}
