package io.murmur.hierarchical.tree.bridge;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.List;

/**
 * A tree agent's membership of the flat swarm: a second instance of SWIM, in group 0 and without entries. Flat agents
 * of any release therefore see the agent as a live member, and it detects their failures.
 *
 * <p>All its datagrams have the swarm bit set. Flat agents then do not compare their whole state with it, and other
 * tree agents can distinguish its pings from those of a flat agent.
 */
final class FlatMembership implements Host {
    /** The number of members to which a round sends the queued claims. */
    private static final int FANOUT = 3;

    private final AgentContext local;
    private final MutableContext flat;
    private final Membership membership;
    private final long roundNanos;
    private final int generation;
    private boolean roundScheduled;

    /**
     * Joins the flat swarm.
     *
     * @param generation distinguishes this instance's timers from those of earlier ones
     */
    FlatMembership(AgentContext local, Settings settings, int generation, Address contact) {
        this.local = local;
        this.generation = generation % FlatTimer.GENERATIONS;
        this.roundNanos = settings.gossip().hotIntervalNanos();
        this.flat = new MutableContext(
                local.id(),
                this,
                local.tools(),
                local.random(),
                settings.allowance(),
                Roster.of(List.of(local.self())),
                State.empty(settings.limits()),
                local.clock());
        this.membership = new Membership(flat, settings.membership(), Extension.NONE);
        flat.now(local.nowNanos());
        membership.discovery().seeds(SeedList.of(List.of(contact)));
        membership.start();
        membership.claim(flat.self());
    }

    Roster roster() {
        return flat.roster();
    }

    /**
     * Returns whether a message of a datagram from group 0 belongs to the flat swarm's membership. A plain Join does
     * not, because its sender may be searching for a group of the tree.
     */
    static boolean handles(Message message, DatagramReader datagram) {
        return switch (message) {
            case Message.Join _ -> datagram.reach() == Scope.SWARM;
            case Message.Update _, Message.Known _, Message.Rosters _ -> true;
            case Message.Ping _, Message.Ack _, Message.Nack _, Message.PingRequest _ -> true;
            default -> false;
        };
    }

    /** Handles the membership messages of a datagram from group 0. */
    void receive(DatagramReader datagram, Address from) {
        flat.now(local.nowNanos());
        membership.applyClaims(datagram, from);
        Reply reply = local.tools().reply().reset(flat, from, Scope.SWARM);
        for (int i = 0; i < datagram.size(); i++) {
            if (handles(datagram.message(i), datagram)) {
                handle(datagram.message(i), datagram, reply);
            }
        }
        reply.flush();
        scheduleRound();
    }

    private void handle(Message message, DatagramReader datagram, Reply reply) {
        switch (message) {
            case Message.Join join -> membership.onJoin(join, datagram.sender(), true, reply);
            case Message.Rosters rosters -> membership.rosters().compare(rosters, reply);
            case Message.Ping ping -> {
                membership.onPing(ping.sequence(), ping.target(), datagram, reply);
                compareRosters(datagram, reply);
            }
            case Message.Ack ack -> {
                reply.flush();
                membership.onAck(ack.sequence(), datagram.sender());
                compareRosters(datagram, reply);
            }
            case Message.Nack nack -> membership.prober().onNack(nack, datagram.sender());
            case Message.PingRequest request -> membership.onPingRequest(request, datagram.sender(), reply);
            default -> {} // claims are already applied
        }
    }

    private void compareRosters(DatagramReader datagram, Reply reply) {
        if (datagram.rosterDigest() != flat.roster().digest()) {
            membership.rosters().onDigestDiffers(datagram, reply, false);
        }
    }

    void fire(FlatTimer timer) {
        if (timer.generation() != generation) {
            return;
        }
        flat.now(local.nowNanos());
        switch (timer.kind()) {
            case Timer.ROUND -> gossipClaims();
            case Timer.PROBE -> membership.prober().onInterval(timer.turn());
            case Timer.PROBE_TIMEOUT -> membership.onProbeTimeout(timer.turn());
            case Timer.SUSPICION -> membership.onSuspicionTimer(timer.turn());
            case Timer.JOIN -> membership.discovery().join(timer.turn());
            case Timer.HEAL -> membership.discovery().heal(timer.turn());
            case Timer.ARRIVALS -> membership.onArrivalsTimer();
            default -> {} // the agent's own membership settles duplicate identities
        }
        scheduleRound();
    }

    /** Dismisses the dead members that this agent's group lists as left, so that forgetting a member covers both. */
    void dismissDeparted() {
        if (flat.roster().dead() > 0) {
            flat.now(local.nowNanos());
            local.roster().forEach(member -> {
                Member listed = member.status() == Status.LEFT ? flat.roster().find(member.id()) : null;
                if (listed != null && listed.status() == Status.DEAD) {
                    membership.dismiss(member.id());
                }
            });
            scheduleRound();
        }
    }

    /** Announces that this agent is leaving. */
    void leave() {
        flat.now(local.nowNanos());
        membership.own().leave();
        scheduleRound();
    }

    private void scheduleRound() {
        if (!roundScheduled && membership.hot() && flat.peers() > 0) {
            roundScheduled = true;
            schedule(Math.max(roundNanos, membership.delayNanos()), Timer.token(Timer.ROUND, 0));
        }
    }

    private void gossipClaims() {
        roundScheduled = false;
        for (int i = 0; i < FANOUT; i++) {
            Member peer = flat.randomPeer();
            if (peer != null) {
                DatagramWriter datagram = flat.open(peer.address());
                membership.fill(datagram, datagram.capacity());
                if (datagram.filled()) {
                    flat.send(peer.address(), datagram);
                }
            }
        }
        membership.onRoundSent(FANOUT);
    }

    @Override
    public long lagNanos() {
        return local.lagNanos();
    }

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        return local.borrowBuffer(to);
    }

    /** Sends within the agent's send limit. Pings and acks, which carry a root, have priority. */
    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        datagram.reach(Scope.SWARM);
        var _ = datagram.needsRoot() ? local.sendUrgent(to, datagram) : local.send(to, datagram);
    }

    @Override
    public void schedule(long delayNanos, long token) {
        local.schedule(delayNanos, new FlatTimer(Timer.kind(token), generation, Timer.turn(token)).token());
    }

    @Override
    public boolean provesSenders() {
        return local.host().provesSenders();
    }

    @Override
    public long nonce(long fallback) {
        return local.host().nonce(fallback);
    }

    @Override
    public Bytes sign(Hash statement) {
        return local.host().sign(statement);
    }

    @Override
    public boolean isSigned(Hash statement, long signer, Bytes signature) {
        return local.host().isSigned(statement, signer, signature);
    }

    /** Drops the event. The host's observers follow the agent's group. */
    @Override
    public void observe(Event event) {}
}
