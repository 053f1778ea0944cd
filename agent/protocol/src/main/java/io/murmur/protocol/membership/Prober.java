package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.ProbeOutcome;
import io.murmur.protocol.host.GreetingBudget;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * SWIM's failure detector. Pings one member per interval, falls back to indirect probes through relays, and reports to
 * {@link Membership} if those time out too.
 *
 * <p>Targets are chosen round-robin in random order (SWIM §4.3), without a shuffled list: each cycle walks the roster's
 * slots with a random stride that is coprime to their number.
 */
public final class Prober {
    /** The maximum number of concurrent probes on behalf of peers, in all and for one of them. */
    private static final int RELAYED_MAX = 128;

    private static final int RELAYED_PER_PEER_MAX = 32;
    /** Eager probes start only while fewer probes than this are in flight. */
    private static final int EAGER_MAX = 24;
    /** Allows for a roster with many dead members, where draws often fail. */
    private static final int DRAWS_PER_RELAY = 4;

    /** A monitored agent probes in one interval of this many, in case the monitor overlooks a failure. */
    private static final int MONITORED_INTERVALS = 8;

    /** With many dead members it probes more often, so that its pings carry each of them every 16 intervals. */
    private static final int DEAD_INTERVALS = 128;

    /** About the most ephemeral members that the registrar probes in one interval. */
    private static final int MONITORED_MAX = 64;

    private static final int POSTPONEMENTS_MAX = 2;

    /** A probe lasts for a direct round trip and a relayed one. */
    private static final int ROUND_TRIPS = 3;

    private final AgentContext local;
    private final Membership membership;

    /** Null until a probe arrives while the regular send budget is exhausted. */
    private @Nullable ProbeReserve reserve;

    /** The first in the list of probes in flight. */
    private @Nullable Probe open;

    /** The last probe that failed. If its ack arrives after all, the timeout was too short. */
    private @Nullable Probe failed;

    private int sequence;
    private int turn;

    // The cycle of targets: the next slot of the roster, the step to the one after, and the number of slots to go.
    private int slot;
    private int stride = 1;
    private int remaining;

    /** The local health multiplier (Lifeguard §IV-A). It makes a slow agent suspect fewer healthy members. */
    private int awareness;

    Prober(AgentContext local, Membership membership) {
        this.local = local;
        this.membership = membership;
    }

    /** Schedules the first probe at a random offset within the interval. */
    void start() {
        scheduleNext((long) (local.random().nextDouble() * membership.settings().probeIntervalNanos()));
    }

    /** Handles the probe interval timer. */
    public void onInterval(long firedTurn) {
        if ((int) firedTurn != turn) {
            return;
        }
        Member target = skipsInterval() ? null : GreetingBudget.affordable(local, nextTarget());
        if (target != null) {
            start(newProbe(target));
        }
        if (local.roster().isMixed() && local.roster().isFirstLasting(local.id())) { // the registrar
            probeEphemeral();
        }
        long intervalNanos =
                Math.max(scaled(membership.settings().probeIntervalNanos()), ROUND_TRIPS * local.memberTimeoutNanos(0));
        scheduleNext(local.random()
                .jittered(Math.max(
                        intervalNanos, local.backoff() * membership.settings().probeIntervalNanos())));
    }

    /** Ephemeral members can die faster than the few lasting ones would find them, and end before their own probes do. */
    private void probeEphemeral() {
        int intervals =
                local.backoff() * Math.max(2, Math.ceilDiv(local.roster().ephemeral(), MONITORED_MAX));
        local.roster().forEach(member -> {
            if (member.ephemeral()
                    && member.status() == Status.ALIVE
                    && Math.floorMod(member.id() + turn, intervals) == 0) {
                start(newProbe(member));
            }
        });
    }

    private boolean skipsInterval() {
        return local.isMonitored()
                && awareness == 0
                && !membership.isChecking()
                && Math.floorMod(
                                turn + local.id(),
                                Math.clamp(DEAD_INTERVALS / (local.roster().dead() + 1), 1, MONITORED_INTERVALS))
                        != 0;
    }

    int awareness() {
        return awareness;
    }

    /** Adjusts the local health multiplier, within its bounds. */
    void changeAwareness(int by) {
        int next = Math.clamp((long) awareness + by, 0, membership.settings().awarenessMax());
        if (next != awareness) {
            awareness = next;
            local.observe(new Event.AwarenessChanged(next));
        }
    }

    /** Scales a duration by the local health multiplier. */
    private long scaled(long nanos) {
        return nanos * (awareness + 1);
    }

    private void scheduleNext(long delayNanos) {
        local.schedule(delayNanos, Timer.token(Timer.PROBE, ++turn));
    }

    private @Nullable Member nextTarget() {
        Roster roster = local.roster();
        int slots = roster.slots();
        for (int attempt = 0; attempt < slots; attempt++) {
            if (remaining <= 0 || slot >= slots) {
                shuffle(slots);
            }
            Member member = roster.at(slot);
            slot = (slot + stride) % slots;
            remaining--;
            if (member != null && member.status().live() && member.id() != local.id()) {
                return member;
            }
        }
        return null;
    }

    private void shuffle(int slots) {
        remaining = slots;
        slot = local.random().nextInt(slots);
        stride = 1 + local.random().nextInt(slots);
        while (!coprime(stride, slots)) {
            stride++;
        }
    }

    /** Returns whether two positive numbers are coprime, by the binary GCD algorithm (Stein 1967), without division. */
    private static boolean coprime(int a, int b) {
        if (((a | b) & 1) == 0) {
            return false;
        }
        int odd = a >>> Integer.numberOfTrailingZeros(a);
        int rest = b >>> Integer.numberOfTrailingZeros(b);
        while (odd != rest) {
            int difference = Math.abs(odd - rest);
            odd = Math.min(odd, rest);
            rest = difference >>> Integer.numberOfTrailingZeros(difference);
        }
        return odd == 1;
    }

    /** Probes a member out of turn, unless that is under way, many probes are in flight, or this agent backs off. */
    void probeEagerly(Member suspect) {
        int own = count(probe -> probe.request == null);
        if (own < EAGER_MAX
                && local.backoff() == 1
                && count(probe -> probe.request == null && probe.targetId == suspect.id()) == 0) {
            start(newProbe(suspect));
        }
    }

    /** Probes a member on behalf of a peer, within the limits. */
    void probeForPeer(Member target, Probe.Request request) {
        if (count(probe -> probe.request != null) < RELAYED_MAX
                && count(probe -> probe.request != null && probe.request.peer() == request.peer())
                        < RELAYED_PER_PEER_MAX) {
            Probe probe = newProbe(target);
            probe.request = request;
            start(probe);
        }
    }

    /** Acknowledges a ping, and confirms or refutes any claim about this agent that came with it. */
    void acknowledge(int number, DatagramReader datagram, Reply reply) {
        if (datagram.hasUpdates() && datagram.group() == local.group() && hasClaimAboutSelf(datagram)) {
            reply.add(Update.by(local.id(), local.self()));
        }
        reply.ack(number, usesReserve(datagram.sender()));
    }

    private boolean hasClaimAboutSelf(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.message(i) instanceof Update update && update.member().id() == local.id()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the next datagram on a peer's behalf needs the urgent reserve, and may use it. */
    private boolean usesReserve(long peer) {
        if (local.limiter().hasBudget()) {
            return false;
        }
        if (reserve == null) {
            reserve = new ProbeReserve();
        }
        return reserve.acquire(local, peer);
    }

    private boolean send(Probe probe, Address to, DatagramWriter datagram) {
        boolean urgent = probe.request == null || usesReserve(probe.request.peer());
        return urgent ? local.sendUrgent(to, datagram) : local.send(to, datagram);
    }

    /** Probes the member that a claim is about, at the claim's address. */
    void check(Check check) {
        Probe probe = newProbe(check.claim);
        probe.check = check;
        start(probe);
    }

    /** Returns the number of checks' probes in flight. */
    int checksInFlight() {
        return count(probe -> probe.check != null);
    }

    /** The sequence number is unpredictable, so that only an agent that received it can acknowledge it. */
    private Probe newProbe(Member target) {
        return new Probe((int) local.host().nonce(++sequence) << 1, target, local.nowNanos());
    }

    private void start(Probe probe) {
        probe.next = open;
        open = probe;
        ping(probe, probe.target);
        scheduleTimeout(probe);
    }

    /**
     * Sends a ping. It carries the suspicion (Lifeguard's buddy system) or the claim that is being checked, so that the
     * member can refute it.
     */
    private void ping(Probe probe, @Nullable Member current) {
        Address to = probe.target.address();
        DatagramWriter datagram = local.open(to);
        datagram.ping(probe.retried ? probe.sequence | Probe.RETRY : probe.sequence, probe.targetId);
        // after a split or a move, a claim that a former peer is live would add it to the new group
        if (probe.check != null
                && (!probe.check.carried.status().live() || local.roster().find(probe.targetId) != null)) {
            datagram.update(probe.check.carried, local.id());
        } else if (current != null && current.status() == Status.SUSPECT) {
            datagram.update(current, local.id());
        }
        membership.claims().fill(datagram, datagram.capacity());
        if (membership.discovery().namesDeadTo(probe.targetId)) {
            membership.discovery().piggybackDead(DepartedMembers.PIGGYBACKED_MAX, datagram::write);
        }
        probe.throttled |= !send(probe, to, datagram);
    }

    /** A slow agent repeats a check's probe instead of waiting longer. */
    private void scheduleTimeout(Probe probe) {
        long timeout = probe.check == null
                ? scaled(membership.settings().probeTimeoutNanos())
                : membership.settings().probeTimeoutNanos();
        // a relay must send its nack before the requester times out
        long delay = probe.request != null
                ? local.memberTimeoutNanos(timeout * 4 / 5)
                : probe.retried ? 2 * local.memberTimeoutNanos(timeout / 2) : local.memberTimeoutNanos(timeout);
        local.schedule(delay, Timer.token(Timer.PROBE_TIMEOUT, probe.sequence));
    }

    /** Handles a probe timeout. Returns the probe if it is this agent's own and has failed, otherwise null. */
    @Nullable
    Probe onTimeout(long probeSequence) {
        Probe probe = find((int) probeSequence);
        if (probe == null) {
            return null;
        }
        if (probe.postponements < POSTPONEMENTS_MAX
                && local.lagNanos() > membership.settings().probeTimeoutNanos() / 2) {
            probe.postponements++; // the ack may be waiting behind this timer
            scheduleTimeout(probe);
        } else if (probe.request != null) {
            remove(probe);
            respond(probe, probe.request, false);
            membership.onRequestFailed(probe.request, probe.target);
        } else if (!probe.retried && (probe.check == null || !probe.check.singlePing)) {
            probe.retried = true;
            ping(probe, local.roster().find(probe.targetId));
            if (probe.check == null || probe.check.usesRelays()) {
                requestRelays(probe);
            }
            // In a swarm that is too small for relays, two lost datagrams would otherwise cause a suspicion.
            int missingRelays = probe.check == null ? membership.settings().indirectProbes() - (local.peers() - 1) : 0;
            for (int i = 0; i < missingRelays; i++) {
                ping(probe, null);
            }
            scheduleTimeout(probe);
        } else {
            remove(probe);
            fail(probe);
            return probe;
        }
        return null;
    }

    private void requestRelays(Probe probe) {
        int wanted = Math.ceilDiv(relays(), local.backoff());
        for (int i = 0; probe.relays.length < wanted && i < DRAWS_PER_RELAY * wanted; i++) {
            Member relay = GreetingBudget.affordable(local, i == 0 ? local.randomLastingPeer() : local.randomPeer());
            if (relay != null
                    && relay.status() == Status.ALIVE
                    && relay.id() != probe.targetId
                    && probe.relayIndex(relay.id()) < 0) {
                probe.relays = Arrays.copyOf(probe.relays, probe.relays.length + 1);
                probe.relays[probe.relays.length - 1] = relay.id();
                DatagramWriter datagram = local.open(relay.address());
                datagram.write(new Message.PingRequest(probe.sequence, probe.targetId, probe.target.address()));
                if (probe.check instanceof Suspicion suspicion && suspicion.isCurrent(local.roster())) {
                    datagram.write(suspicion.update); // so that the relay's ping carries it too
                }
                local.sendUrgent(relay.address(), datagram);
            }
        }
    }

    /**
     * Returns the number of relays. A larger swarm runs more probes, and gossips every false suspicion to all members,
     * so each probe must be less likely to fail through packet loss. Half a relay more per doubling keeps the
     * swarm-wide rate of false suspicions roughly constant at 10% loss.
     */
    private int relays() {
        int doublings =
                Integer.SIZE - Integer.numberOfLeadingZeros(local.roster().live());
        return Math.max(membership.settings().indirectProbes(), (doublings + 1) / 2);
    }

    private void fail(Probe probe) {
        local.observe(
                new Event.ProbeCompleted(probe.targetId, ProbeOutcome.FAILED, local.nowNanos() - probe.startNanos));
        failed = probe;
        // Ephemeral members end all the time, so their silence is no sign that this agent is slow.
        if (probe.check == null && (!probe.target.ephemeral() || membership.isLossy())) {
            changeAwareness(localFaults(probe));
        }
    }

    /** A missing nack suggests a local problem, unless the relay may be dead: others are heard, and few refute. */
    private int localFaults(Probe probe) {
        if (membership.isLossy() || (probe.nacks() == 0 && membership.isIsolatedSince(probe.startNanos))) {
            return Math.max(1, probe.relays.length) - probe.nacks();
        }
        return probe.nacks() == 0 ? 1 : 0;
    }

    /** Handles an ack from the target or from one of the relays. Returns the check that it ends, or null. */
    @Nullable
    Check onAck(int number, long sender) {
        Probe probe = find(number);
        measure(probe == null ? failed : probe, number, sender);
        if (probe == null || (sender != probe.targetId && probe.relayIndex(sender) < 0)) {
            return null;
        }
        remove(probe);
        if (probe.request != null) {
            respond(probe, probe.request, true);
            return null;
        }
        if (probe.check == null) {
            changeAwareness(-1);
        }
        ProbeOutcome outcome = sender == probe.targetId ? ProbeOutcome.DIRECT : ProbeOutcome.INDIRECT;
        local.observe(new Event.ProbeCompleted(probe.targetId, outcome, local.nowNanos() - probe.startNanos));
        return probe.check;
    }

    /** Measures the round trip of a probe's first ping, even if that has timed out. */
    private void measure(@Nullable Probe probe, int number, long sender) {
        if (probe != null && probe.sequence == number && probe.targetId == sender) {
            local.onRoundTrip(local.nowNanos() - probe.startNanos);
            failed = null;
        }
    }

    /** Sends a relay's result, and any refutation by the target, because the requester may have no link to it. */
    private void respond(Probe probe, Probe.Request request, boolean acknowledged) {
        Member current = local.roster().find(probe.targetId);
        DatagramWriter datagram = local.open(request.address());
        datagram.write(acknowledged ? new Message.Ack(request.sequence()) : new Message.Nack(request.sequence()));
        if (acknowledged && current != null && current.status() == Status.ALIVE && current.incarnation() > 0) {
            datagram.update(current, current.id());
        }
        send(probe, request.address(), datagram);
    }

    /** Handles a nack from a relay that could not reach the target. */
    public void onNack(Message.Nack message, long sender) {
        Probe probe = find(message.sequence());
        if (probe != null) {
            probe.onNack(sender);
        }
    }

    private @Nullable Probe find(int wanted) {
        Probe probe = open;
        while (probe != null && probe.sequence != (wanted & ~Probe.RETRY)) {
            probe = probe.next;
        }
        return probe;
    }

    private void remove(Probe gone) {
        Probe before = null;
        for (Probe probe = open; probe != null; before = probe, probe = probe.next) {
            if (probe == gone) {
                if (before == null) {
                    open = probe.next;
                } else {
                    before.next = probe.next;
                }
                return;
            }
        }
    }

    /** Returns the number of matching probes in flight. */
    private int count(Predicate<Probe> filter) {
        int count = 0;
        for (Probe probe = open; probe != null; probe = probe.next) {
            count += filter.test(probe) ? 1 : 0;
        }
        return count;
    }
}
