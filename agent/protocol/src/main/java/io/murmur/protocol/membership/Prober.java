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
 * Asks members whether they run, one in each interval. If a member does not answer, the agent asks it through relays.
 * If that fails too, it tells {@link Membership}.
 *
 * <p>The order meets every member once per cycle (SWIM §4.3), and needs no list. It visits the places of the roster
 * with a stride that has no common divisor with their number, and draws a new stride for every cycle.
 */
public final class Prober {
    private static final int PROBES_MAX = 32;
    /** The most probes that run because of what other members said. The rest stays free for the agent's own. */
    private static final int CAUSED_BY_OTHERS_MAX = 24;
    /** In a roster with many dead members, live ones can be hard to draw. */
    private static final int DRAWS_PER_RELAY = 4;

    private final AgentContext local;
    private final MembershipSettings settings;

    private final Claims claims;
    private final SwarmDiscovery discovery;

    private @Nullable Probe open;
    private int sequence;
    private long turn;
    private int place;
    private int stride = 1;
    private int remaining;
    /** How much this agent doubts its own health (Lifeguard section IV-A). A slow agent then accuses fewer healthy members. */
    private int awareness;

    Prober(AgentContext local, MembershipSettings settings, Claims claims, SwarmDiscovery discovery) {

        this.local = local;
        this.settings = settings;

        this.claims = claims;
        this.discovery = discovery;
    }

    /** Starts at a random moment of the interval. */
    void start() {
        plan((long) (local.random().nextDouble() * settings.probeIntervalNanos()));
    }

    /** Takes the timer of the interval. */
    public void interval(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        Member target = nextTarget();
        if (target != null) {
            begin(target, null, 0);
        }
        plan(local.random().jittered(scaled(settings.probeIntervalNanos())));
    }

    /** Raises or lowers the doubt in this agent's own health, within its bounds. */
    void changeAwareness(int by) {
        int next = Math.clamp((long) awareness + by, 0, settings.awarenessMax());
        if (next != awareness) {
            awareness = next;
            local.observe(new Event.AwarenessChanged(next));
        }
    }

    /** Returns a time, stretched by that doubt. */
    private long scaled(long nanos) {
        return nanos * (awareness + 1);
    }

    private void plan(long delayNanos) {
        local.schedule(delayNanos, Timer.token(Timer.PROBE, ++turn));
    }

    private @Nullable Member nextTarget() {
        Roster roster = local.roster();
        int places = roster.places();
        for (int attempt = 0; attempt < places; attempt++) {
            if (remaining <= 0 || place >= places) {
                shuffle(places);
            }
            Member member = roster.at(place);
            place = (int) (((long) place + stride) % places);
            remaining--;
            if (member != null && member.status().live() && member.id() != local.id()) {
                return member;
            }
        }
        return null;
    }

    private void shuffle(int places) {
        remaining = places;
        place = local.random().nextInt(places);
        stride = 1 + local.random().nextInt(places);
        while (!coprime(stride, places)) {
            stride++;
        }
    }

    /** Returns whether two positive numbers have no common divisor but 1 (Stein 1967). It needs no division. */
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
     * Probes a member because of what another one said.
     *
     * @param requester the agent that asked for it, or null
     */
    void probe(Member target, @Nullable Address requester, int requesterSequence) {
        if (count() < CAUSED_BY_OTHERS_MAX) {
            begin(target, requester, requesterSequence);
        }
    }

    private void begin(Member target, @Nullable Address requester, int requesterSequence) {
        if (count() >= PROBES_MAX) {
            return;
        }
        Probe probe = new Probe(++sequence, target, local.nowNanos(), requester, requesterSequence);
        probe.next = open;
        open = probe;
        ping(probe, target);
        awaitAnswer(probe);
    }

    /** Returns whether a probe of this agent's own waits for the member. */
    boolean probing(long id) {
        for (Probe probe = open; probe != null; probe = probe.next) {
            if (probe.target.id() == id && probe.requester == null) {
                return true;
            }
        }
        return false;
    }

    /** Sends a ping. A member under suspicion is told so, since it can refute that. */
    private void ping(Probe probe, @Nullable Member held) {
        Address to = probe.target.address();
        DatagramWriter datagram = local.open(to);
        datagram.write(new Message.Ping(probe.sequence, probe.target.id()));
        if (held != null && held.status() == Status.SUSPECT) {
            datagram.update(held, local.id());
        }
        claims.fill(datagram, datagram.capacity());
        discovery.name(datagram::write);
        local.sendUrgent(to, datagram);
    }

    private void awaitAnswer(Probe probe) {
        long timeout = scaled(settings.probeTimeoutNanos());
        // a relay must answer before its requester gives up
        long patience = probe.requester == null ? timeout : timeout * 4 / 5;
        local.schedule(patience, Timer.token(Timer.PROBE_TIMEOUT, probe.sequence));
    }

    /**
     * Takes the timer of a probe. Returns the target if it answered neither directly nor through a relay, else null.
     */
    @Nullable
    Member timeout(long turnOfProbe) {
        Probe probe = find((int) turnOfProbe);
        if (probe == null) {
            return null;
        }
        if (probe.requester != null) {
            remove(probe);
            local.sendUrgent(probe.requester, new Message.Nack(probe.requesterSequence));
        } else if (!probe.relaying) {
            relay(probe);
            awaitAnswer(probe);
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
        long[] asked = new long[relays()];
        for (int i = 0; probe.relays < asked.length && i < DRAWS_PER_RELAY * asked.length; i++) {
            Member relay = local.randomPeer();
            if (relay != null && relay.id() != probe.target.id() && !contains(asked, probe.relays, relay.id())) {
                asked[probe.relays++] = relay.id();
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
     * Returns how many relays to ask. In a larger swarm more agents probe, and everybody hears of every false
     * suspicion. So fewer probes may fail by bad luck: half a relay more for every doubling keeps the number of false
     * suspicions about the same at a loss of 10 %.
     */
    private int relays() {
        int doublings =
                Integer.SIZE - Integer.numberOfLeadingZeros(local.roster().live());
        return Math.max(settings.indirectProbes(), (doublings + 1) / 2);
    }

    private void fail(Probe probe) {
        local.observe(
                new Event.ProbeEnded(probe.target.id(), ProbeOutcome.FAILED, local.nowNanos() - probe.startNanos));
        // relays that answered prove this agent's own link; without one the fault may be here
        changeAwareness(probe.relays > 0 ? probe.relays - probe.nacks : 1);
    }

    /** Takes the answer of a target, or of a relay for it. */
    public void ack(Message.Ack message, long sender) {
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
        local.observe(new Event.ProbeEnded(probe.target.id(), outcome, local.nowNanos() - probe.startNanos));
    }

    /** Takes the answer of a relay that did not reach the target. */
    public void nack(Message.Nack message) {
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

    /** Returns the number of open probes. */
    int count() {
        int count = 0;
        for (Probe probe = open; probe != null; probe = probe.next) {
            count++;
        }
        return count;
    }
}
