package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.roster.Address;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Regions;
import org.junit.jupiter.api.Test;

class PopulationTest {
    @Test
    void onlyTheLatestAddressOfAnAgentReachesIt() {
        Population population =
                new Population(1, Regions.one(new Latency.Constant(1)), Population.ids(1, 10, false), false);
        for (int moves = 0; moves < 300; moves++) {
            Address former = population.currentAddress(7);
            population.move(7);
            Address current = population.member(7, 0).address();

            assertEquals(-1, population.receiver(former));
            assertEquals(7, population.receiver(current));
            assertEquals(current, population.new Sender().of(7).address());
            assertEquals(7, Population.indexOf(current));
            assertEquals(6, population.receiver(Population.address(6)));
        }
    }
}
