package io.murmur.sidecar.trouble;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.config.TelemetryConfig;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * A swarm in groups that is too large for a process for each of its agents: all of them run in this one. They have no API;
 * everything else is as configured by default.
 */
final class Crowd implements AutoCloseable {
    static final String SWARM = "crowd";

    private static final String[] ZONES = {"north", "south", "west"};
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final List<Sidecar> agents = new ArrayList<>();

    /**
     * Starts agents that know the first one.
     *
     * @param collector where they tell how they are
     */
    Crowd(int size, String collector) throws Exception {
        Keyring keyring = Keyring.of(SWARM, List.of(Keyring.generate(new SecureRandom())));
        Config.Api api = Config.DEFAULT.api();
        Config config = Config.DEFAULT
                .with(new Config.Swarm(SWARM, Config.Topology.HIERARCHICAL))
                .with(new Config.Api(false, ANY, false, api.bodyMax(), api.writeWait(), 1, 0, api.heartbeat()))
                .with(new TelemetryConfig(collector, ConfigDuration.parse("10s"), "", "", .01, 1, 10, 8));
        try {
            for (int i = 0; i < size; i++) {
                Config.Agent agent = new Config.Agent(
                        "agent-" + i,
                        ZONES[i % ZONES.length],
                        ANY,
                        "",
                        seeds(),
                        config.agent().leave());
                agents.add(Sidecar.start(config.with(agent), keyring, "test", List.of()));
            }
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    private List<HostPort> seeds() throws UnknownHostException {
        return agents.isEmpty()
                ? List.of()
                : List.of(new HostPort(
                        "127.0.0.1", agents.getFirst().node().self().address().port()));
    }

    int size() {
        return agents.size();
    }

    @Override
    public void close() {
        agents.forEach(Sidecar::close);
    }
}
