package io.murmur.sim.recording;

import io.murmur.sim.engine.Swarm;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;

/** Writes, as CSV, the number of agents that have each update over time. */
public final class CurveFile implements RunListener {
    private static final String COLUMNS = "seed,update,rounds,ms,holders,agents";
    private static final int ROUND_DIGITS = 4;

    private final CsvFile table;
    private long seed;
    private long intervalNanos;

    public CurveFile(Path file) {
        table = new CsvFile(file, COLUMNS);
    }

    @Override
    public void onStart(Swarm swarm) {
        seed = swarm.plan().seed();
        intervalNanos = swarm.plan().settings().gossip().intervalNanos();
    }

    @Override
    public void onProgress(WrittenUpdate update, long sinceNanos, long holders, long live) {
        BigDecimal rounds = BigDecimal.valueOf(sinceNanos)
                .divide(BigDecimal.valueOf(intervalNanos), ROUND_DIGITS, RoundingMode.HALF_UP);
        table.row(seed, update.number(), CsvFile.plain(rounds), CsvFile.millis(sinceNanos), holders, live);
    }

    @Override
    public void onRoundEnd(Swarm swarm) {
        table.flush();
    }

    @Override
    public void close() {
        table.close();
    }
}
