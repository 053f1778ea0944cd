package io.murmur.sim.operation;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Operation;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Flushes every agent's count of sent datagrams, as its exporter would, and judges the exported total. */
final class RollupDriver {
    private static final String SERIES = "datagrams";

    /** The flushes after the last count by which the late ones have arrived. */
    private static final int FLUSHES_MAX = 40;

    /** An exporter that stops can lose or repeat the counts of one interval. */
    private static final double TOLERANCE = .01;

    /** The flushes for which a report awaits its receipt. */
    private static final int RECEIPT_FLUSHES = 5;

    final Run run;

    private final Swarm swarm;
    private final Operation.Rollup operation;
    private final List<Fault> faults;
    private final int[] flushed;
    private final BitSet exporters = new BitSet();
    private long counted;
    private long exported;

    /** The counts whose receipts a fault may have kept from arriving. They may be exported twice. */
    private long repeatable;

    RollupDriver(Swarm swarm, Operation.Rollup operation, List<Fault> faults) {
        this.faults = faults;
        this.swarm = swarm;
        this.operation = operation;
        this.flushed = IntStream.range(0, swarm.capacity()).map(swarm::sent).toArray();
        this.run = new Run(
                "rollup",
                "by " + operation.by().name().toLowerCase(Locale.ROOT),
                new Run.Start(0, swarm.rounds(), swarm.nowNanos()),
                Family.ROLLUP,
                operation.expect());
    }

    /** Runs before each round. Agents take turns. */
    void flush() {
        if (!run.isOpen()) {
            return;
        }
        long round = swarm.rounds() - run.round;
        for (int index = (int) (round % operation.every()); index < flushed.length; index += operation.every()) {
            flush(index, round < operation.rounds());
        }
        long late = round - operation.rounds();
        if ((late >= 0 && exported == counted) || late >= (long) FLUSHES_MAX * operation.every()) {
            finish();
        }
    }

    private void flush(int index, boolean counting) {
        exporters.clear(index);
        swarm.command(index, agent -> {
            Figures own = new Figures();
            int sent = swarm.sent(index) - flushed[index];
            if (counting && sent > 0) {
                own.counts().put(SERIES, (long) sent);
                counted += sent;
                repeatable += isNearFault() ? sent : 0;
            }
            flushed[index] = swarm.sent(index);
            Figures export =
                    ((Hierarchy) agent.extension()).rollup().flush(swarm.nowNanos(), operation.by(), own, false, false);
            if (export != null) {
                ((Hierarchy) agent.extension()).rollup().settle(swarm.nowNanos(), true);
                exporters.set(index);
                exported += export.counts().getOrDefault(SERIES, 0L);
            }
        });
    }

    private boolean isNearFault() {
        long margin = (long) RECEIPT_FLUSHES * operation.every();
        return faults.stream()
                .anyMatch(fault -> swarm.rounds() + margin >= fault.from() && swarm.rounds() - margin <= fault.to());
    }

    private void finish() {
        Verdict verdict;
        if (exported == counted) {
            verdict = Verdict.EXACT;
        } else if (Math.abs(exported - counted) <= TOLERANCE * counted + (exported > counted ? repeatable : 0)) {
            verdict = Verdict.STALE;
        } else {
            verdict = exported < counted ? Verdict.PARTIAL : Verdict.WRONG;
        }
        run.finish(
                verdict,
                swarm.nowNanos() - run.startNanos,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d datagrams; agents that export: %,d",
                        exported,
                        counted,
                        exporters.cardinality()));
    }
}
