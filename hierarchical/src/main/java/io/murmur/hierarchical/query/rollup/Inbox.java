package io.murmur.hierarchical.query.rollup;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** What members have sent to this agent as their leader, and which of their reports it has answered. */
final class Inbox {
    /** The members of a group and of a unit, and as many that have just left them. */
    private static final int SENDERS_MAX = 512;

    /** The number of one member's gauges that are kept. */
    private static final int GAUGES_MAX = 256;

    /** A member's flushes are not in step with this agent's, so its gauges count for two of them. */
    private static final int GAUGE_FLUSHES = 2;

    /** A verdict is remembered for as long as it may be requested. */
    private static final int VERDICT_FLUSHES = Outbox.TIMEOUT_FLUSHES + 2;

    private final AgentContext local;
    private final Map<Long, Sender> senders = new LinkedHashMap<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private int flush;

    private record Verdict(boolean taken, int flush) {}

    private static final class Sender {
        final Address address;
        final List<Long> waiting = new ArrayList<>();
        final Map<Long, Verdict> answered = new LinkedHashMap<>();
        Figures gauges = new Figures();

        /** The sender's flush that the gauges are of, and this agent's flush at which they arrived. */
        int gaugesOf = -1;

        int gaugesAt;

        Sender(Address address) {
            this.address = address;
        }
    }

    Inbox(AgentContext local) {
        this.local = local;
    }

    /**
     * Takes a report once. One that exceeds a bound is dropped.
     *
     * @param room the number of series that this agent can still hold
     */
    void receive(RollupMessage.Counts report, long from, boolean follower, int room, Reply reply) {
        Sender sender = senders.get(from);
        if (sender != null
                && (sender.waiting.contains(report.report()) || sender.answered.containsKey(report.report()))) {
            return;
        }
        if (!follower) {
            answer(report.report(), from, reply);
            return;
        }

        long added = report.rows().keySet().stream()
                .filter(series -> !counts.containsKey(series))
                .count();
        if (counts.size() + added > room || (sender == null && senders.size() == SENDERS_MAX)) {
            return;
        }
        sender = senders.computeIfAbsent(from, _ -> new Sender(reply.to()));
        if (sender.waiting.size() < RollupMessage.REPORTS_MAX) {
            sender.waiting.add(report.report());
            report.rows().forEach((series, count) -> counts.merge(series, count, Figures::sum));
        }
    }

    /** Repeats the receipt of a report. One that has not arrived is not taken. */
    void answer(long report, long from, Reply reply) {
        Sender sender = senders.get(from);
        if (sender == null || !sender.waiting.contains(report)) {
            Verdict verdict = sender == null ? null : sender.answered.get(report);
            reply.add(new RollupMessage.Receipt(verdict != null && verdict.taken, List.of(report)).wrap());
        }
    }

    /** Takes the gauges that follow a report. */
    void receive(RollupMessage.Gauges gauges, long from) {
        Sender sender = senders.get(from);
        if (sender == null) {
            return;
        }
        if (sender.gaugesOf != gauges.flush()) {
            sender.gauges = new Figures();
            sender.gaugesOf = gauges.flush();
        }
        sender.gaugesAt = flush;
        SortedMap<String, Long> rows = gauges.peaks() ? sender.gauges.peaks() : sender.gauges.levels();
        if (rows.size() < GAUGES_MAX) {
            rows.putAll(gauges.rows());
        }
    }

    /** Adds the recent gauges of those who still follow this agent. */
    void addGauges(Figures to, LongPredicate followers) {
        senders.forEach((id, sender) -> {
            if (flush - sender.gaugesAt < GAUGE_FLUSHES && followers.test(id)) {
                to.addGauges(sender.gauges);
            }
        });
    }

    /** Answers all reports. Returns their counts if they are taken. */
    Map<String, Long> flush(boolean taken) {
        Map<String, Long> received = taken ? new TreeMap<>(counts) : Map.of();
        counts.clear();
        flush++;
        for (Sender sender : senders.values()) {
            if (!sender.waiting.isEmpty()) {
                local.send(sender.address, new RollupMessage.Receipt(taken, List.copyOf(sender.waiting)).wrap());
                sender.waiting.forEach(report -> sender.answered.put(report, new Verdict(taken, flush)));
                sender.waiting.clear();
            }
            sender.answered.values().removeIf(verdict -> flush - verdict.flush >= VERDICT_FLUSHES);
        }
        senders.values().removeIf(sender -> sender.answered.isEmpty());
        return received;
    }

    boolean isEmpty() {
        return senders.isEmpty();
    }
}
