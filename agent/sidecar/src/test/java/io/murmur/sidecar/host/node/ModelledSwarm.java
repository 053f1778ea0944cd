package io.murmur.sidecar.host.node;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.crdt.MergingValues;
import io.murmur.hierarchical.agent.FlatSwarm;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.host.store.RestoredState;
import io.murmur.sidecar.host.store.SavedState;
import io.murmur.sidecar.host.store.SavedStates;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Flat agents in virtual time, whose entries pass through the real store when they restart. */
final class ModelledSwarm implements AutoCloseable {
    static final long RETENTION_MILLIS = 40_000;

    private static final Settings SETTINGS = TestSettings.withRetention(Settings.lan(), RETENTION_MILLIS * Swarm.MILLI);

    private final Path directory = Files.createTempDirectory("murmur-model");
    private final Swarm swarm;

    ModelledSwarm(int agents, long seed) throws IOException {
        swarm = new Swarm(SETTINGS, seed)
                .extending(local -> new FlatSwarm(local, HierarchySettings.lan().formation(), null));
        for (int i = 0; i < agents; i++) {
            swarm.join(IntStream.range(0, i).toArray());
        }
        converge();
    }

    int size() {
        return swarm.size();
    }

    List<Integer> running() {
        return IntStream.range(0, size()).filter(swarm::runs).boxed().toList();
    }

    long wallMillis() {
        return swarm.nowNanos() / Swarm.MILLI;
    }

    void pass(long millis) {
        swarm.run(millis * Swarm.MILLI);
    }

    /** Passes time until the first agent writes something by itself. */
    void passUntilDisagreement() {
        assertTrue(swarm.until(() -> !swarm.agrees(), 6 * RETENTION_MILLIS * Swarm.MILLI), "an agent writes");
    }

    /** Gives an agent a command with the time, as {@link Node#write} does. */
    <T> T call(int index, BiFunction<Agent, Long, T> command) {
        List<T> result = new ArrayList<>();
        swarm.act(index, agent -> result.add(command.apply(agent, swarm.nowNanos())));
        return result.getFirst();
    }

    /** Returns an agent whose state has all that it has acknowledged. */
    Agent flushed(int index) {
        swarm.act(index, agent -> MergingValues.of(agent).flush(agent, swarm.nowNanos()));
        return swarm.agent(index);
    }

    void converge() {
        running().forEach(this::flushed);
        assertTrue(
                swarm.until(() -> swarm.agrees() && swarm.running().stream().allMatch(Agent::ready), 120 * SECOND),
                "the agents converge");
    }

    void stop(int index) throws StoreException {
        Agent agent = flushed(index);
        SavedState saved = SavedStates.of(agent.state(), agent.lastVersion());
        try (DiskStore store = open(index)) {
            store.track(() -> saved);
        }
        swarm.crash(index);
    }

    void start(int index) throws StoreException {
        try (DiskStore store = open(index)) {
            RestoredState restored = store.restored();
            State state = AgentStart.state(restored, SETTINGS.limits(), false, _ -> true)
                    .collect(restored.watermark());
            swarm.reboot(
                    index,
                    state,
                    restored.lastVersion(),
                    IntStream.range(0, size()).filter(seed -> seed != index).toArray());
        }
    }

    private DiskStore open(int index) throws StoreException {
        return DiskStore.open(directory.resolve("agent-" + index), 1 << 20, Duration.ofDays(1), new Troubles());
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
