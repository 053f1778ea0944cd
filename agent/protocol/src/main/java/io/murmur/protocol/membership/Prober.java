package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.ProbeOutcome;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * SWIM's failure detector. Pings one member per interval, falls back to indirect probes through relays, and reports to
 * {@link Membership} if those time out too.
 *
 * <p>Targets are chosen round-robin in random order (SWIM §4.3), without a shuffled list: each cycle walks the roster's
 * slots with a random stride that is coprime to their number.
 */
public final class Prober {
    private static final int PROBES_MAX = 32;
    /** The maximum number of concurrent probes triggered by peers. The rest is reserved for the agent's own. */
    private static final int CAUSED_BY_OTHERS_MAX = 24;
    /** Allows for a roster with many dead members, where draws often fail. */
    private static final int DRAWS_PER_RELAY = 4;

    private final AgentContext local;
    private final MembershipSettings settings;

    private final ClaimQueue claims;
    private final SwarmDiscovery discovery;

    private @Nullable Probe open;
    private int sequence;
    private long turn;
    private int slot;
    private int stride = 1;
    private int remaining;
    /** The local health multiplier (Lifeguard §IV-A). It makes a slow agent suspect fewer healthy members. */
    private int awareness;

    Prober(AgentContext local, MembershipSettings settings, ClaimQueue claims, SwarmDiscovery discovery) {

        this.local = local;
        this.settings = settings;

        this.claims = claims;
        this.discovery = discovery;
    }

    /** Schedules the first probe at a random offset within the interval. */
    void start() {
        scheduleNext((long) (local.random().nextDouble() * settings.probeIntervalNanos()));
    }

    /** Handles the probe interval timer. */
    public void onInterval(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        Member target = nextTarget();
        if (target != null) {
            startProbe(target, null, 0);
        }
        scheduleNext(local.random().jittered(scaled(settings.probeIntervalNanos())));
    }

    /** Adjusts the local health multiplier, within its bounds. */
    void changeAwareness(int by) {
        int next = Math.clamp((long) awareness + by, 0, settings.awarenessMax());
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
            slot = (int) (((long) slot + stride) % slots);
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

    /**
     * Starts a probe that a peer triggered.
     *
     * @param requester the agent that sent the ping request, or null for an eager probe
     */
    void probe(Member target, @Nullable Address requester, int requesterSequence) {
        if (count() < CAUSED_BY_OTHERS_MAX) {
            startProbe(target, requester, requesterSequence);
        }
    }

    private void startProbe(Member target, @Nullable Address requester, int requesterSequence) {
        if (count() >= PROBES_MAX) {
            return;
        }
        Probe probe = new Probe(++sequence, target, local.nowNanos(), requester, requesterSequence);
        probe.next = open;
        open = probe;
        ping(probe, target);
        scheduleTimeout(probe);
    }

    /** Returns whether one of this agent's own probes of the member is in flight. */
    boolean probing(long id) {
        for (Probe probe = open; probe != null; probe = probe.next) {
            if (probe.target.id() == id && probe.requester == null) {
                return true;
            }
        }
        return false;
    }

    /** Sends a ping. A suspect also receives the suspicion, so that it can refute it (Lifeguard's buddy system). */
    private void ping(Probe probe, @Nullable Member current) {
        Address to = probe.target.address();
        DatagramWriter datagram = local.open(to);
        datagram.write(new Message.Ping(probe.sequence, probe.target.id()));
        if (current != null && current.status() == Status.SUSPECT) {
            datagram.update(current, local.id());
        }
        claims.fill(datagram, datagram.capacity());
        discovery.piggybackDead(datagram::write);
        local.sendUrgent(to, datagram);
    }

    private void scheduleTimeout(Probe probe) {
        long timeout = scaled(settings.probeTimeoutNanos());
        // a relay must send its nack before the requester times out
        long delay = probe.requester == null ? timeout : timeout * 4 / 5;
        local.schedule(delay, Timer.token(Timer.PROBE_TIMEOUT, probe.sequence));
    }

    /**
     * Handles a probe timeout. Returns the target if the direct and indirect probes have all failed, otherwise null.
     */
    @Nullable
    Member onTimeout(long probeSequence) {
        Probe probe = find((int) probeSequence);
        if (probe == null) {
            return null;
        }
        if (probe.requester != null) {
            remove(probe);
            local.sendUrgent(probe.requester, new Message.Nack(probe.requesterSequence));
        } else if (!probe.relaying) {
            relay(probe);
            scheduleTimeout(probe);
        } else {
            remove(probe);
            fail(probe);
            return probe.target;
        }
        return null;
    }

    private void relay(Probe probe) {
        probe.relaying = true;
        ping(probe, local.roster().find(probe.target.id()));
        long[] chosen = new long[relays()];
        for (int i = 0; probe.relays < chosen.length && i < DRAWS_PER_RELAY * chosen.length; i++) {
            Member relay = local.randomPeer();
            if (relay != null && relay.id() != probe.target.id() && !contains(chosen, probe.relays, relay.id())) {
                chosen[probe.relays++] = relay.id();
                local.sendUrgent(
                        relay.address(),
                        new Message.PingRequest(probe.sequence, probe.target.id(), probe.target.address()));
            }
        }
    }

    private static boolean contains(long[] ids, int count, long wanted) {
        for (int i = 0; i < count; i++) {
            if (ids[i] == wanted) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the number of relays. A larger swarm runs more probes, and gossips every false suspicion to all members,
     * so each probe must be less likely to fail through packet loss. Half a relay more per doubling keeps the
     * swarm-wide rate of false suspicions roughly constant at 10% loss.
     */
    private int relays() {
        int doublings =
                Integer.SIZE - Integer.numberOfLeadingZeros(local.roster().live());
        return Math.max(settings.indirectProbes(), (doublings + 1) / 2);
    }

    private void fail(Probe probe) {
        local.observe(
                new Event.ProbeCompleted(probe.target.id(), ProbeOutcome.FAILED, local.nowNanos() - probe.startNanos));
        // a nack proves that the local link works; each missing one suggests a local problem
        changeAwareness(probe.relays > 0 ? probe.relays - probe.nacks : 1);
    }

    /** Handles an ack from the target, or one forwarded by a relay. */
    public void onAck(Message.Ack message, long sender) {
        Probe probe = find(message.sequence());
        if (probe == null) {
            return;
        }
        remove(probe);
        if (probe.requester != null) {
            local.sendUrgent(probe.requester, new Message.Ack(probe.requesterSequence));
            return;
        }
        changeAwareness(-1);
        ProbeOutcome outcome = sender == probe.target.id() ? ProbeOutcome.DIRECT : ProbeOutcome.INDIRECT;
        local.observe(new Event.ProbeCompleted(probe.target.id(), outcome, local.nowNanos() - probe.startNanos));
    }

    /** Handles a nack from a relay that could not reach the target. */
    public void onNack(Message.Nack message) {
        Probe probe = find(message.sequence());
        if (probe != null && probe.nacks < probe.relays) {
            probe.nacks++;
        }
    }

    private @Nullable Probe find(int wanted) {
        Probe probe = open;
        while (probe != null && probe.sequence != wanted) {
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

    /** Returns the number of probes in flight. */
    int count() {
        int count = 0;
        for (Probe probe = open; probe != null; probe = probe.next) {
            count++;
        }
        return count;
    }
}
