package io.murmur.protocol.flow;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.GreetingBudget;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A local entry that stands for all earlier ones. Half of a few random agents, its witnesses, must confirm that they have
 * it. A request is a Want for its end, to which only an agent that has it responds. A Ping, which bypasses any backlog,
 * distinguishes a witness that is behind from one that is unreachable.
 */
final class Mark {
    private static final int WITNESSES = 3;

    /** A witness that has not responded to this many Pings is unreachable. */
    private static final int PINGS = 3;

    private static final long RETRY_NANOS_MIN = 40_000_000L;

    /** A witness returns this much of an entry at most. Less could be beyond the end of a newer, shorter one. */
    private static final int TAIL_BYTES = 256;

    /** The units that the agent had written up to this entry. */
    final long position;

    final long writtenNanos;
    private final Entry entry;
    private final List<Peer> awaited = new ArrayList<>(WITNESSES);
    private final List<Peer> unheard = new ArrayList<>(WITNESSES);
    private int confirmations;
    private int requests;
    private long dueNanos;
    private long pingedNanos;
    private long roundTripNanos;
    private long confirmedNanos;

    /** @param waitNanos the time until the first request */
    Mark(Entry entry, long position, long waitNanos, AgentContext local, TreeLinks links) {
        this.entry = entry;
        this.position = position;
        this.writtenNanos = local.nowNanos();
        this.dueNanos = writtenNanos + waitNanos;
        // Most witnesses are of other groups, which can fall behind while the writer's own keeps up.
        List<Peer> remote = entry.scope() == Scope.SWARM ? links.remotePeers(1) : List.of();
        for (int draw = 0; draw < 4 * WITNESSES && awaited.size() < WITNESSES; draw++) {
            Peer peer = remote.isEmpty() || draw % WITNESSES == 1
                    ? member(local)
                    : remote.get(local.random().nextInt(remote.size()));
            if (peer != null && peer.id() != local.id() && !awaited.contains(peer)) {
                awaited.add(peer);
            }
        }
        unheard.addAll(awaited);
    }

    private static @Nullable Peer member(AgentContext local) {
        Member member = GreetingBudget.affordable(local, local.randomLastingPeer());
        return member == null ? null : new Peer(member.id(), member.address());
    }

    long dueNanos() {
        return dueNanos;
    }

    /** Sends the next requests, at ever longer intervals. */
    void request(AgentContext local) {
        // Dead agents and a partition would otherwise hold each mark until its timeout.
        if (requests++ > PINGS) {
            awaited.removeAll(unheard);
        }
        pingedNanos = requests == 2 ? local.nowNanos() : pingedNanos;
        long ageNanos = local.nowNanos() - writtenNanos;
        long retryNanos = requests > 1 && !unheard.isEmpty() ? local.timeoutNanos(RETRY_NANOS_MIN) : RETRY_NANOS_MIN;
        dueNanos = local.nowNanos() + Math.max(retryNanos, ageNanos / 3);
        Message want = new Message.Want(entry.key().prefix(), Math.max(1, entry.unsealedLength() - TAIL_BYTES));
        for (Peer witness : awaited) {
            DatagramWriter datagram = local.open(witness.address(), entry.scope());
            if (requests > 1 && unheard.contains(witness)) {
                datagram.write(new Message.Ping(DatagramLayout.WITHOUT_ROOT, witness.id()));
            }
            datagram.write(want);
            local.send(witness.address(), datagram);
        }
    }

    void onAck(long sender, long nowNanos) {
        roundTripNanos = onHeard(sender) && requests > 1 ? nowNanos - pingedNanos : roundTripNanos;
    }

    private boolean onHeard(long sender) {
        return unheard.removeIf(witness -> witness.id() == sender);
    }

    /** Returns the longest round trip of a Ping, or 0. */
    long roundTripNanos() {
        return roundTripNanos;
    }

    void onFragment(Message.Fragment part, long sender, long nowNanos) {
        var _ = onHeard(sender);
        if (part.key() == entry.key().prefix()
                && part.version() >= entry.version()
                && awaited.removeIf(witness -> witness.id() == sender)) {
            confirmations++;
            confirmedNanos = nowNanos;
        }
    }

    /** Returns whether half of the reachable witnesses have the entry, or there are none. */
    boolean isSettled() {
        return confirmations >= awaited.size();
    }

    /** Returns how long its witnesses took, without the wait for unreachable ones, or else its age. */
    long delayNanos(long nowNanos) {
        return (isConfirmed() ? confirmedNanos : nowNanos) - writtenNanos;
    }

    boolean isConfirmed() {
        return confirmations > 0 && isSettled();
    }
}
