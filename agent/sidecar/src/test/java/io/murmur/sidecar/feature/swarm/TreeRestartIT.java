package io.murmur.sidecar.feature.swarm;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class TreeRestartIT {
    @Test
    void theGroupsFindEachOtherAfterAllAgentsRestartWithoutSeeds(@TempDir Path folder) {
        try (TestSwarm swarm = new TestSwarm()) {
            List<Integer> ports = Ports.free(9);
            IntFunction<String> own = i -> "{agent: {name: agent-%d, bind: '127.0.0.1:%d'}, store: {dataDir: '%s'}}"
                    .formatted(i, ports.get(i), folder.resolve("a" + i));
            List<Sidecar> first = swarm.startTree(ports.size(), own);

            first.forEach(swarm::stop);

            for (int i = 0; i < first.size(); i++) {
                swarm.start(swarm.config(TestSwarm.TREE, own.apply(i), "{agent: {join: []}}"));
            }
            swarm.awaitTree();
        }
    }
}
