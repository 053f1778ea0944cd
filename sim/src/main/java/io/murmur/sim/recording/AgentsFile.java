package io.murmur.sim.recording;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes one CSV row per agent: its traffic, its update delays and its final state. */
public final class AgentsFile implements RunListener {
    private static final String COLUMNS = "seed,agent,region,group,state,crashes,datagrams_sent,bytes_sent,"
            + "datagrams_received,bytes_received,updates,least_ms,mean_ms,most_ms";
    /** Each update gets its own column if the run has at most this many. */
    private static final int UPDATE_COLUMNS_MAX = 10;

    private final CsvFile table;
    private final int updateColumns;
    private AgentTraffic traffic = new AgentTraffic(0);
    private UpdateDelays delays = new UpdateDelays(0, 0);
    private LifecycleTracker lifecycles = new LifecycleTracker(0);

    /**
     * Creates the file.
     *
     * @param updates the number of updates that each run writes
     */
    public AgentsFile(Path file, long updates) {
        updateColumns = updates <= UPDATE_COLUMNS_MAX ? (int) updates : 0;
        List<String> columns = new ArrayList<>(List.of(COLUMNS));
        IntStream.rangeClosed(1, updateColumns).forEach(number -> columns.add("update_" + number + "_ms"));
        table = new CsvFile(file, String.join(",", columns));
    }

    @Override
    public void onPrepare(Scenario scenario) {
        int places = scenario.capacity();
        traffic = new AgentTraffic(places);
        delays = new UpdateDelays(places, updateColumns);
        lifecycles = new LifecycleTracker(places);
    }

    @Override
    public DatagramSink datagrams() {
        return traffic;
    }

    @Override
    public void onWrite(WrittenUpdate update) {
        delays.onWrite();
    }

    @Override
    public void onApply(WrittenUpdate update, int agent, long from, long nowNanos) {
        delays.onApply(update, agent, nowNanos);
    }

    @Override
    public void onRoundEnd(Swarm swarm) {
        lifecycles.poll(swarm, _ -> {});
    }

    @Override
    public void onFinish(Swarm swarm) {
        for (int agent = 0; agent < swarm.capacity(); agent++) {
            table.row(row(swarm, agent));
        }
        table.flush();
    }

    private @Nullable Object[] row(Swarm swarm, int agent) {
        boolean updated = delays.count(agent) > 0;
        List<@Nullable Object> cells = new ArrayList<>();
        cells.add(swarm.plan().seed());
        cells.add(agent);
        cells.add(swarm.plan().conditions().regions().of(agent));
        cells.add(group(swarm.agent(agent)));
        cells.add(LifecycleTracker.state(swarm, agent));
        cells.add(lifecycles.crashes(agent));
        cells.add(traffic.sent(agent));
        cells.add(traffic.bytesSent(agent));
        cells.add(traffic.received(agent));
        cells.add(traffic.bytesReceived(agent));
        cells.add(delays.count(agent));
        cells.add(updated ? CsvFile.millis(delays.min(agent)) : null);
        cells.add(updated ? CsvFile.millis(delays.mean(agent)) : null);
        cells.add(updated ? CsvFile.millis(delays.max(agent)) : null);
        for (int update = 1; update <= updateColumns; update++) {
            long delay = delays.of(agent, update);
            cells.add(delay < 0 ? null : CsvFile.millis(delay));
        }
        return cells.toArray();
    }

    /** Returns the id of an agent's group, or null if it has none. */
    private static @Nullable String group(@Nullable Agent agent) {
        Descriptor group = GroupTree.tree(agent).unit(0);
        return group == null ? null : HexFormat.of().toHexDigits(group.group());
    }

    @Override
    public void close() {
        table.close();
    }
}
