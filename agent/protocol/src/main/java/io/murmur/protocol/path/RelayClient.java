package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.path.PathMessage.Request;
import io.murmur.protocol.path.PathMessage.Response;
import io.murmur.protocol.roster.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds a slot at one relay. Its heartbeats also keep the NAT mapping open. It changes to another relay if this one is
 * silent, or responds but does not forward.
 */
final class RelayClient {
    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT_NANOS = SECOND / 4;

    /** The timeouts in a row after which other relays are asked, and after which the agent counts as unreachable. */
    private static final int MISSES_MAX = 4;

    private static final int SEARCHES_MAX = 20;

    /** The heartbeats for which only the relay itself may be heard. From half of them on, the client tests it. */
    private static final int QUIET_MAX = 6;

    /** This many suspicions within the time suggest that the relay drops some datagrams. */
    private static final int SUSPICIONS_MAX = 3;

    private static final long SUSPICIONS_NANOS = 30 * SECOND;

    /** Suspicions so soon after a change are about the former address. */
    private static final long SETTLE_NANOS = 10 * SECOND;

    private static final int ASKED_MAX = 16;

    private final AgentContext local;
    private final DirectAgents agents;
    private final OwnAddress own;
    /** The agents that were asked for a slot, by nonce, the latest last. */
    private final SequencedMap<Long, Address> asked = new LinkedHashMap<>(2);

    private final long testNonce;

    private @Nullable Grant relay;
    /** Another relay's offer. It is taken at the next tick, unless the relay has recovered. */
    private @Nullable Grant offer;

    private boolean awaitsResponse;
    private int misses;
    private int quiet;
    private int suspicions;
    private long suspectedNanos;
    private long changedNanos;
    private long token;

    /**
     * A slot at a relay.
     *
     * @param hop where this agent reaches the relay, which need not be the address that the relay advertises
     */
    private record Grant(long id, long nonce, Address hop, Address address) {}

    RelayClient(AgentContext local, DirectAgents agents, OwnAddress own) {
        this.local = local;
        this.agents = agents;
        this.own = own;
        this.testNonce = local.nonce();
    }

    /** Returns the frame in which to send to an address, or null if there is no relay yet. */
    @Nullable
    Frame frame(Address to) {
        return relay == null ? null : new Frame(relay.hop, Frame.Kind.SEND, relay.address.port(), to);
    }

    void fire(long firedToken) {
        if (firedToken == token) {
            tick();
        }
    }

    /** Sends a heartbeat, or repeats it. */
    void tick() {
        misses += awaitsResponse && !local.isInputLate() ? 1 : 0;
        quiet += awaitsResponse ? 0 : 1;
        if (offer != null && needsAnother()) {
            take(offer);
        }
        offer = null;
        Grant current = relay;
        if (current != null) {
            new Request(current.nonce, current.address.port(), List.of()).send(local, current.hop, false);
            // an agent that cannot use advertised addresses also learns the other addresses of possible relays this way
            if (!awaitsResponse
                    && (2 * quiet >= QUIET_MAX
                            || (!current.hop.equals(current.address.relay())
                                    && local.random().nextInt(QUIET_MAX) == 0))) {
                test();
            }
        }
        if (needsAnother()) {
            ask(false);
            if (misses > 0 || current != null) {
                ask(true);
            }
        }
        awaitsResponse = true;
        schedule(local.timeoutNanos(misses < SEARCHES_MAX ? TIMEOUT_NANOS : SECOND));
        if (misses == SEARCHES_MAX) {
            own.onNoRelay();
        }
    }

    /** The turn is random, so that the timers of a former client do not fire in this one. */
    private void schedule(long delayNanos) {
        token = Timer.token(Timer.RELAY, local.random().nextLong());
        local.schedule(delayNanos, token);
    }

    private boolean needsAnother() {
        return relay == null
                || misses >= MISSES_MAX
                || quiet >= QUIET_MAX
                || (suspicions >= SUSPICIONS_MAX && local.nowNanos() - suspectedNanos < SUSPICIONS_NANOS);
    }

    private boolean isRelay(Address address) {
        return relay != null && (address.equals(relay.hop) || address.equals(relay.address.relay()));
    }

    private void test() {
        Address other = agents.draw(false, this::isRelay);
        if (other != null) {
            new Request(testNonce).send(local, other, true);
        }
    }

    private void ask(boolean widely) {
        Address other = agents.draw(widely, this::isRelay);
        if (other == null) {
            return;
        }
        // a repeated request must not take a second slot
        long nonce = asked.entrySet().stream()
                .filter(each -> each.getValue().equals(other))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(local::nonce);
        asked.putLast(nonce, other);
        if (asked.size() > ASKED_MAX) {
            asked.pollFirstEntry();
        }
        new Request(nonce, 1 + Math.floorMod(local.id(), RelayServer.SLOTS), List.of()).send(local, other, false);
    }

    /** Returns false if the response is unsolicited. */
    boolean onResponse(Response response, long sender) {
        Grant renewed = relay != null && relay.nonce == response.nonce() ? relay : null;
        Address hop = renewed != null ? renewed.hop : asked.get(response.nonce());
        if (hop == null || response.slot() == 0 || !response.advertised().hasSlots()) {
            return hop != null || response.nonce() == testNonce;
        }
        Grant grant =
                new Grant(sender, response.nonce(), hop, response.advertised().slot(response.slot()));
        if (renewed != null || relay == null) {
            take(grant);
            schedule(local.random().jittered(SECOND));
        } else if (offer == null && (sender != relay.id || misses >= MISSES_MAX)) {
            offer = grant;
        }
        return true;
    }

    private void take(Grant grant) {
        assert own.client() == this : "a former client moves the agent";
        if (relay == null || relay.nonce != grant.nonce) {
            changedNanos = local.nowNanos();
            quiet = 0;
            suspicions = 0;
        } else if (!relay.address.equals(grant.address)) {
            quiet += QUIET_MAX / 2; // a relay must not move its client again and again
        }
        relay = grant;
        misses = 0;
        awaitsResponse = false;
        own.onRelayed(grant.address);
    }

    /** Records an authentic datagram that the relay has forwarded. */
    void onForwarded(long sender) {
        if (relay != null && sender != relay.id) {
            quiet = 0;
        }
    }

    void onSuspected() {
        if (local.nowNanos() - suspectedNanos >= SUSPICIONS_NANOS) {
            suspectedNanos = local.nowNanos();
            suspicions = 0;
        }
        suspicions += local.nowNanos() - changedNanos < SETTLE_NANOS ? 0 : 1;
    }
}
