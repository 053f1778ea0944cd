package io.murmur.hierarchical.query.rollup;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends an agent's reports to its leader, and keeps its own counts until they are exported. Members keep theirs too, so
 * a leader's crash loses no other agent's counts.
 */
final class Outbox {
    /** The number of flushes without a receipt after which a report's counts return to the backlog. */
    static final int TIMEOUT_FLUSHES = 5;

    private final AgentContext local;
    private final Backlog backlog;
    private final Receipts receipts;
    private final List<Report> open = new ArrayList<>(0);

    /** A report without a verdict. */
    private static final class Report {
        final Contact recipient;
        final Backlog.Batch own;

        /** Those whose reports it contains. They get each of its receipts. */
        final List<Address> members;

        /** The id of the report that contains it by now, and who has that. */
        long id;

        Contact holder;
        int waited;

        Report(long id, Contact recipient, Backlog.Batch own, List<Address> members) {
            this.id = id;
            this.recipient = recipient;
            this.holder = recipient;
            this.own = own;
            this.members = members;
        }
    }

    Outbox(AgentContext local, Backlog backlog, Receipts receipts) {
        this.local = local;
        this.backlog = backlog;
        this.receipts = receipts;
    }

    /** Requests the missing receipts, and gives up the oldest reports. A holder is asked only once the leader is gone. */
    void retry(@Nullable Contact leader) {
        for (Report report : List.copyOf(open)) {
            if (++report.waited >= TIMEOUT_FLUSHES) {
                receive(new RollupMessage.Verdict(report.id, false));
            } else if (report.waited > 1 || report.holder.equals(report.recipient)) { // a second hop takes an interval
                Contact asked = report.recipient.equals(leader) ? report.recipient : report.holder;
                local.send(asked.address(), new RollupMessage.Inquiry(report.id).wrap());
            }
        }
    }

    /**
     * Sends a report, even an empty one: its receipt shows that the leader takes metrics.
     *
     * @param all the agent's own counts with its members', and their gauges
     * @return the report's id
     */
    long send(Contact leader, Backlog.Batch own, Figures all, List<Address> members) {
        long id = local.nonce();
        open.add(new Report(id, leader, own, members));

        List<SortedMap<String, Long>> parts =
                all.counts().isEmpty() ? List.of(new TreeMap<>()) : Rows.split(all.counts());
        List<Message> messages = new ArrayList<>();
        if (parts.size() > RollupMessage.PARTS_MAX) {
            return id; // it is never exported, so its agents come to export for themselves
        }
        parts.forEach(rows -> messages.add(new RollupMessage.Counts(id, messages.size(), parts.size(), rows).wrap()));
        Rows.split(all.levels()).forEach(rows -> messages.add(new RollupMessage.Gauges(id, false, rows).wrap()));
        Rows.split(all.peaks()).forEach(rows -> messages.add(new RollupMessage.Gauges(id, true, rows).wrap()));

        DatagramWriter datagram = local.open(leader.address());
        for (Message message : messages) {
            if (!datagram.write(message)) {
                local.send(leader.address(), datagram);
                datagram = local.open(leader.address());
                datagram.write(message);
            }
        }
        local.send(leader.address(), datagram);
        return id;
    }

    boolean isOpen(long id) {
        return open.stream().anyMatch(report -> report.id == id);
    }

    /** Applies a receipt, and passes it on to the members. Returns whether a report was exported or forwarded. */
    boolean receive(RollupMessage.Receipt receipt) {
        List<Report> reports =
                open.stream().filter(report -> report.id == receipt.report()).toList();
        boolean refused = receipt instanceof RollupMessage.Verdict verdict && !verdict.exported();
        for (Report report : reports) {
            receipts.send(receipt, report.members);
            if (receipt instanceof RollupMessage.Forwarded(long _, long within, Contact to)) {
                report.id = within;
                report.waited = report.holder.equals(report.recipient) ? 0 : report.waited;
                report.holder = to;
                continue;
            }
            open.remove(report);
            if (refused) {
                backlog.add(report.own.counts(), report.own.intervals());
            }
        }
        return !reports.isEmpty() && !refused;
    }
}
