package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import java.util.ArrayList;
import java.util.List;

/**
 * Announces the new members that registered with this agent, and the ephemeral ones that it has seen die. It sends
 * each member one batch per interval. Nobody forwards its new members; gossip would send each member every arrival a
 * dozen times. Roster synchronisation repairs losses.
 */
final class Arrivals {
    /** Further arrivals of an interval are gossiped. */
    private static final int BATCH_MAX = 64;

    /** A lower bound for the claims in one datagram, whatever their names and zones. */
    private static final int PER_DATAGRAM_MIN = 6;

    private final AgentContext local;
    private final ClaimQueue claims;
    private final List<Member> batch = new ArrayList<>();
    private long announcedNanos = Long.MIN_VALUE / 2;

    Arrivals(AgentContext local, ClaimQueue claims) {
        this.local = local;
        this.claims = claims;
    }

    /** Adds a new or dead member to the next batch. The first after a quiet interval is announced at once. */
    void add(Member member) {
        if (batch.size() == BATCH_MAX) {
            claims.addJoin(Update.by(member.id(), member));
            return;
        }
        if (batch.isEmpty()) {
            long dueNanos = announcedNanos + local.limiter().budget().intervalNanos();
            local.schedule(Math.max(0, dueNanos - local.nowNanos()), Timer.token(Timer.ARRIVALS, 0));
        }
        batch.add(member);
    }

    /** Sends the batch to every peer, or gossips it if that could take more than half of the remaining budget. */
    void announce() {
        announcedNanos = local.nowNanos();
        batch.removeIf(member -> !member.equals(local.roster().find(member.id()))); // split off, or superseded
        if (local.peers() * Math.ceilDiv(batch.size(), PER_DATAGRAM_MIN)
                > local.limiter().available() / 2) {
            batch.forEach(member -> claims.addJoin(Update.by(member.id(), member)));
        } else if (!batch.isEmpty()) {
            batch.sort((a, b) -> Long.compareUnsigned(a.id(), b.id())); // receivers then change their roster once
            local.roster().forEach(this::sendTo);
        }
        batch.clear();
    }

    private void sendTo(Member peer) {
        if (peer.id() == local.id() || !peer.status().live()) {
            return;
        }
        DatagramWriter datagram = local.open(peer.address());
        for (Member member : batch) {
            Message known = new Message.Known(member);
            if (!datagram.write(known)) {
                local.send(peer.address(), datagram);
                datagram = local.open(peer.address());
                datagram.write(known);
            }
        }
        local.send(peer.address(), datagram);
    }
}
