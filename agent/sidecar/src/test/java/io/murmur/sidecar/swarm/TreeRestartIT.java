package io.murmur.sidecar.swarm;

import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TreeRestartIT {
    @Test
    void theGroupsFindEachOtherAfterAllAgentsRestartWithoutSeeds(@TempDir Path folder) {
        try (TestSwarm swarm = new TestSwarm()) {
            IntFunction<String> disk = number -> "{store: {dataDir: '%s'}}".formatted(folder.resolve("a" + number));
            List<Sidecar> first = swarm.startTree(9, disk);
            List<String> addresses = first.stream().map(TestSwarm::address).toList();
            first.forEach(swarm::stop);

            for (int i = 0; i < first.size(); i++) {
                String agent = "{agent: {name: agent-%d, bind: '%s', join: []}}".formatted(i, addresses.get(i));
                swarm.start(swarm.config(TestSwarm.TREE, disk.apply(i), agent));
            }
            swarm.awaitTree();
        }
    }
}
