package io.murmur.hierarchical.query.rollup;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sends an agent's figures to its leader, and keeps their counts until the leader has passed them on. */
final class Outbox {
    /** The number of flushes after which the counts of a report without a receipt return to the backlog. */
    static final int TIMEOUT_FLUSHES = 4;

    private final AgentContext local;
    private final Backlog backlog;
    private final List<Report> open = new ArrayList<>(0);

    /** A report stays with its first recipient, which may pass it on even if it no longer leads. */
    private record Report(Contact to, RollupMessage.Counts counts, double intervals, int flush) {}

    Outbox(AgentContext local, Backlog backlog) {
        this.local = local;
        this.backlog = backlog;
    }

    /** Requests the missing receipts, and gives up the oldest reports. */
    void retry(int flush) {
        for (Report report : List.copyOf(open)) {
            if (flush - report.flush >= TIMEOUT_FLUSHES) {
                close(report, false);
            } else {
                local.send(report.to.address(), new RollupMessage.Inquiry(report.counts.report()).wrap());
            }
        }
    }

    /** Sends at least one report, because its receipt shows that the leader takes metrics. */
    void send(Contact leader, int flush, Backlog.Batch batch, Figures gauges) {
        List<Message> messages = new ArrayList<>();
        List<SortedMap<String, Long>> parts =
                batch.counts().isEmpty() ? List.of(new TreeMap<>()) : Rows.split(batch.counts());
        for (SortedMap<String, Long> rows : parts) {
            RollupMessage.Counts counts = new RollupMessage.Counts(local.nonce(), rows);
            open.add(new Report(leader, counts, batch.intervals() / parts.size(), flush));
            messages.add(counts.wrap());
        }
        Rows.split(gauges.levels()).forEach(rows -> messages.add(new RollupMessage.Gauges(flush, false, rows).wrap()));
        Rows.split(gauges.peaks()).forEach(rows -> messages.add(new RollupMessage.Gauges(flush, true, rows).wrap()));

        DatagramWriter datagram = local.open(leader.address());
        for (Message message : messages) {
            if (!datagram.write(message)) {
                local.send(leader.address(), datagram);
                datagram = local.open(leader.address());
                datagram.write(message);
            }
        }
        local.send(leader.address(), datagram);
    }

    /** Returns whether the receipt closed a report. */
    boolean receive(RollupMessage.Receipt receipt, long from) {
        List<Report> answered = open.stream()
                .filter(report -> report.to.id() == from && receipt.reports().contains(report.counts.report()))
                .toList();
        answered.forEach(report -> close(report, receipt.taken()));
        return !answered.isEmpty();
    }

    private void close(Report report, boolean taken) {
        open.remove(report);
        if (!taken) {
            backlog.add(report.counts.rows(), report.intervals);
        }
    }
}
