package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;

/**
 * Exchanges a {@link Hello} between a member and its leader. A member asks once for each leader and term, and
 * omits no report until the response shows that one has arrived.
 */
public final class Hellos {
    private final AgentContext local;
    private final LocalGroups groups;

    /** The term of the agent that this one reports to. */
    private long term;

    private boolean answered;

    Hellos(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Assumes that a leader has responded to this agent's first report. */
    public void assumeAnswered(LocalGroup membership) {
        groups.reportedTo(membership.election().leader());
        term = membership.election().term();
        answered = true;
    }

    /** Adds a Hello to the datagram of a report until one is answered. Call it before the receiver is recorded. */
    void annotate(LocalGroup membership, long to, DatagramWriter datagram) {
        if (to != groups.reportedTo() || membership.election().term() != term) {
            term = membership.election().term();
            answered = false;
        }
        if (!answered) {
            new Hello(true, false).write(datagram.extension(Hello.BYTES));
        }
    }

    boolean isAnswered() {
        return answered;
    }

    /** Handles a Hello. Returns false if it is malformed. */
    public boolean receive(int index, DatagramReader datagram, Reply reply) {
        Hello hello = Hello.read(datagram, index);
        if (hello == null) {
            return false;
        }
        if (hello.isResponse()) {
            answered |= datagram.sender() == groups.reportedTo();
        } else if (hello.asks() && local.limiter().sent() < local.limiter().regularMax() / 2) {
            new Hello(false, true).write(reply.extension(Hello.BYTES)); // otherwise the next report asks again
        }
        return true;
    }
}
