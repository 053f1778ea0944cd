package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;

/**
 * Exchanges a {@link ReportAck} between a member and its leader. A member asks once for each leader and term, and
 * omits no report until the response shows that one has arrived.
 */
public final class ReportAcks {
    private final AgentContext local;
    private final LocalGroups groups;

    /** The term of the agent that this one reports to. */
    private long term;

    private boolean answered;

    ReportAcks(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Assumes that a leader has responded to this agent's first report. */
    public void assumeAnswered(LocalGroup membership) {
        groups.reportedTo(membership.election().leader());
        term = membership.election().term();
        answered = true;
    }

    /** Adds a ReportAck to the datagram of a report until one is answered. Call it before the receiver is recorded. */
    void annotate(LocalGroup membership, long to, DatagramWriter datagram) {
        if (to != groups.reportedTo() || membership.election().term() != term) {
            term = membership.election().term();
            answered = false;
        }
        if (!answered) {
            new ReportAck(true, false).write(datagram.extension(ReportAck.BYTES));
        }
    }

    boolean isAnswered() {
        return answered;
    }

    /** Handles a ReportAck. Returns false if it is malformed. */
    public boolean receive(int index, DatagramReader datagram, Reply reply) {
        ReportAck ack = ReportAck.read(datagram, index);
        if (ack == null) {
            return false;
        }
        if (ack.isResponse()) {
            answered |= datagram.sender() == groups.reportedTo();
        } else if (ack.asks() && local.limiter().sent() < local.limiter().regularMax() / 2) {
            new ReportAck(false, true).write(reply.extension(ReportAck.BYTES)); // otherwise the next report asks again
        }
        return true;
    }
}
