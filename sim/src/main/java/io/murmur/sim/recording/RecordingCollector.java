package io.murmur.sim.recording;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Collects a {@link RunRecording} of each run for the HTML report. */
public final class RecordingCollector implements RunListener, DatagramSink {
    /** Only this many updates of a run, the earliest, get a curve. */
    private static final int CURVES_MAX = 200;
    /** Bounds the memory of spread trees, in agents times updates. The first update always gets a tree. */
    private static final int TREES_MAX = 4_000_000;

    private Scenario scenario;
    private final Consumer<RunRecording> finished;
    private final List<Curve> curves = new ArrayList<>();
    private final List<SpreadTree> trees = new CopyOnWriteArrayList<>();
    private DeathLog deaths = new DeathLog();
    private ElectionLog elections = new ElectionLog();
    private RoundSeries series = new RoundSeries();
    private LifecycleTracker lifecycles = new LifecycleTracker(0);
    private long[] before = new long[0];
    private long seed;
    private long startNanos;

    /**
     * Creates a collector for successive runs.
     *
     * @param finished receives the recording of each run
     */
    public RecordingCollector(Scenario scenario, Consumer<RunRecording> finished) {
        this.scenario = scenario;
        this.finished = finished;
    }

    @Override
    public void onPrepare(Scenario next) {
        scenario = next;
        // in lock-step the first round runs at the epoch, and its faults and writes an interval earlier
        long roundNanos = next.settings().gossip().intervalNanos();
        startNanos = Swarm.EPOCH_NANOS - (next.timing() == TimingKind.LOCKSTEP ? roundNanos : 0);
        curves.clear();
        trees.clear();
        deaths = new DeathLog();
        elections = new ElectionLog();
        series = new RoundSeries();
        lifecycles = new LifecycleTracker(next.capacity());
    }

    @Override
    public void onStart(Swarm swarm) {
        seed = swarm.plan().seed();
        before = figures(swarm);
        lifecycles.poll(swarm, _ -> {});
    }

    @Override
    public void onWrite(WrittenUpdate update) {
        if (curves.size() < CURVES_MAX) {
            curves.add(new Curve(seed, update.number()));
        }
        if (trees.isEmpty() || (trees.size() + 1L) * scenario.capacity() <= TREES_MAX) {
            trees.add(new SpreadTree(update, scenario.capacity()));
        }
    }

    private @Nullable SpreadTree tree(WrittenUpdate update) {
        return update.number() <= trees.size() ? trees.get(update.number() - 1) : null;
    }

    @Override
    public void onApply(WrittenUpdate update, int agent, long from, long nowNanos) {
        SpreadTree tree = tree(update);
        if (tree != null) {
            tree.onApply(agent, from, nowNanos);
        }
    }

    @Override
    public void onEvent(int agent, long nowNanos, Event event) {
        deaths.onEvent(nowNanos, event);
        elections.onEvent(agent, nowNanos - startNanos, event);
    }

    @Override
    public DatagramSink datagrams() {
        return this;
    }

    @Override
    public void sent(int sender, int bytes) {
        // counted by the swarm
    }

    @Override
    public void received(int receiver, int bytes) {
        // counted by the swarm
    }

    @Override
    public void lost(int sender, int receiver, long nowNanos) {
        trees.forEach(tree -> tree.lost(sender, receiver));
    }

    @Override
    public void onProgress(WrittenUpdate update, long sinceNanos, long holders, long live) {
        if (update.number() <= curves.size()) {
            curves.get(update.number() - 1).add(sinceNanos, holders, live);
        }
    }

    @Override
    public void onRoundEnd(Swarm swarm) {
        long crashed = swarm.nowNanos() - roundNanos(swarm);
        lifecycles.poll(swarm, agent -> deaths.crashed(agent, crashed));
        long[] now = figures(swarm);
        long[] change = IntStream.range(0, now.length)
                .mapToLong(i -> now[i] - before[i])
                .toArray();
        before = now;
        series.add(change);
    }

    private static long roundNanos(Swarm swarm) {
        return swarm.plan().settings().gossip().intervalNanos();
    }

    private long[] figures(Swarm swarm) {
        SwarmCounters figures = swarm.counters();
        return new long[] {
            figures.sent(),
            figures.lost(),
            figures.bytesSent(),
            deaths.declarations(),
            elections.count(),
            lifecycles.running()
        };
    }

    @Override
    public void onFinish(Swarm swarm) {
        finished.accept(new RunRecording(curves, details(swarm)));
    }

    private RunRecording.Details details(Swarm swarm) {
        List<Long> live = new ArrayList<>();
        long running = 0;
        for (long change : column(5)) {
            running += change;
            live.add(running);
        }
        return new RunRecording.Details(
                Durations.millis(roundNanos(swarm)),
                series.width(),
                column(0),
                column(1),
                column(2),
                column(3),
                column(4),
                live,
                deaths.waves(startNanos),
                deaths.falsePositives(),
                elections.count(),
                elections.first(),
                GroupTree.of(swarm),
                new SlowPathFinder(scenario, swarm, lifecycles, startNanos).of(trees));
    }

    private List<Long> column(int figure) {
        return series.sums().stream().map(sums -> sums[figure]).toList();
    }
}
