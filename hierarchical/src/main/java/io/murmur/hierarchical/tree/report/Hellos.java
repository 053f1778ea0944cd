package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;

/**
 * Exchanges a {@link Hello} between a member and its leader. Every report must carry one, and every request get a
 * response: otherwise an agent of release 0.3 assumes an older peer, and its whole tree copies all services everywhere.
 * A peer's capabilities change only with a restart, so one response holds for the leader's term.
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

    /** Adds a Hello to the datagram of a report, before its receiver is recorded. */
    void annotate(LocalGroup membership, long to, DatagramWriter datagram) {
        if (to != groups.reportedTo() || membership.election().term() != term) {
            term = membership.election().term();
            answered = false;
        }
        new Hello(!answered, false, true).write(datagram.extension(Hello.BYTES));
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
        if (!hello.grantsLongLeases()) {
            groups.onOlderMember();
        }
        if (hello.isResponse()) {
            answered |= datagram.sender() == groups.reportedTo();
        } else if (hello.asks() && local.limiter().sent() < local.limiter().regularMax() / 2) {
            new Hello(false, true, true).write(reply.extension(Hello.BYTES)); // otherwise the next report asks again
        }
        return true;
    }

    /** Returns whether a message is the probe of release 0.3, which takes any response for a sign of an older peer. */
    public static boolean isReleaseProbe(TreeMessage message) {
        return message instanceof TreeMessage.Inquiry(long group) && group == 0;
    }
}
