package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.testing.Cases;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;

class SeedHintTest {
    @ParameterizedTest
    @Cases(
            quick = {"2", "9"},
            more = {"3", "20"})
    void twoTreesUniteIfOnlyAFollowerHasASeedInTheOther(int size) {
        GrownTree tree = new GrownTree(size, 4, size).settle();
        Swarm swarm = tree.swarm;
        swarm.join();
        for (int i = 0; i < 2; i++) {
            swarm.run(Swarm.SECOND);
            swarm.join(size);
        }
        swarm.run(15 * Swarm.SECOND);
        int follower = tree.agents(agent -> agent < size
                        && tree.hierarchy(agent).view().leader().leader()
                                != Swarm.member(agent).id())
                .getLast();
        swarm.act(follower, agent -> agent.seeds(swarm.nowNanos(), SeedList.of(List.of(Swarm.address(size + 2)))));

        swarm.run(120 * Swarm.SECOND);
        tree.settle();
    }
}
