package io.murmur.sidecar.trouble;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.config.Size;
import io.murmur.config.Tags;
import io.murmur.config.TelemetryConfig;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.TraceAdmission;

/**
 * A hierarchical swarm that is too large for one process per agent, so it runs in this JVM. Its agents have no API, and
 * default settings otherwise.
 */
final class InProcessSwarm implements AutoCloseable {
    static final String SWARM = "crowd";

    private static final String[] ZONES = {"north", "south", "west"};
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final TestSwarm swarm = new TestSwarm();

    /**
     * Starts the agents, with the first as the seed.
     *
     * @param collector the OTLP endpoint
     */
    InProcessSwarm(int size, String collector) {
        Config config = Config.DEFAULT
                .with(new Config.Swarm(SWARM, Config.Topology.HIERARCHICAL))
                .with(TestSwarm.parse("api: {enabled: false, watchHistory: 1}").api())
                .with(new TelemetryConfig(
                        collector,
                        ConfigDuration.parse("10s"),
                        "",
                        "",
                        MetricSet.BASIC,
                        .01,
                        1,
                        10,
                        8,
                        RollupLevel.NONE,
                        TraceAdmission.CEILING,
                        true,
                        new Size(1 << 20),
                        false));
        try {
            for (int i = 0; i < size; i++) {
                Config.Agent agent = new Config.Agent(
                        "agent-" + i,
                        ZONES[i % ZONES.length],
                        ANY,
                        "",
                        swarm.config("{}").agent().join(),
                        config.agent().leave(),
                        Tags.NONE,
                        false);
                swarm.start(config.with(agent));
            }
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    int size() {
        return swarm.agents().size();
    }

    @Override
    public void close() {
        swarm.close();
    }
}
