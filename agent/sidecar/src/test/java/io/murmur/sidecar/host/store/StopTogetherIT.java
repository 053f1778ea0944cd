package io.murmur.sidecar.host.store;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents remember the peers that stop with them, because their seeds may be gone when they return. */
@Timeout(60)
class StopTogetherIT {
    @Test
    void flatAgentsFindEachOtherWithoutTheirSeed(@TempDir Path folder) {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar seed = swarm.start();
            List<String> settings = Ports.free(2).stream()
                    .map(port ->
                            "{agent: {bind: '127.0.0.1:%d', join: ['%s'], leave: 500ms}, store: {sync: always, dataDir: '%s'}}"
                                    .formatted(port, TestSwarm.address(seed), folder.resolve("data-" + port)))
                    .toList();
            List<Sidecar> others =
                    settings.stream().map(yaml -> swarm.start(yaml)).toList();
            swarm.awaitMembers();
            others.forEach(agent ->
                    CommandRun.at(agent, "put", "saved", "with the peers").expect(0));
            swarm.stop(seed);
            others.stream().map(agent -> agent.node().leave(0)).toList().forEach(CompletableFuture::join);
            others.forEach(swarm::stop);

            List<Sidecar> returned =
                    settings.stream().map(yaml -> swarm.start(yaml)).toList();

            long first = returned.getFirst().node().self().id();
            Eventually.until(() -> {
                Member found = returned.getLast().node().view().roster().find(first);
                return found != null && found.status().live();
            });
        }
    }
}
