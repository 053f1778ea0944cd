package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.path.PathMessage.Response;
import io.murmur.protocol.path.Reachability.Evidence;
import io.murmur.protocol.path.Reachability.Kind;
import io.murmur.protocol.roster.Address;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which address the agent advertises. It keeps one that works. Otherwise it takes another of its own, then the
 * one that witnesses see, and then a slot at a relay. A configured address is only checked.
 */
final class OwnAddress {
    private static final long SECOND = 1_000_000_000L;
    private static final long ROUND_NANOS = SECOND / 5;

    /** The least time between two checks, and the most between two rounds. */
    private static final long RETRY_NANOS = 5 * SECOND;

    /** The time between the checks of a working address. A broken one is noticed sooner, by suspicions. */
    private static final long INTERVAL_NANOS = 120 * SECOND;

    /** The rounds with responses after which the agent takes another candidate, and after which it gives all up. */
    private static final int MOVE_ROUNDS = 4;

    private static final int FAIL_ROUNDS = 7;

    /** If witnesses see the advertised address, missing dial-backs are more likely to be packet loss. */
    private static final int FILTERED_ROUNDS = 15;

    /** The silent rounds for which a joining agent waits. */
    private static final int JOIN_ROUNDS = 3;

    private final AgentContext local;
    private final Membership membership;
    private final DirectAgents agents;

    /** The host's addresses, the best first. Empty if the address is not checked. */
    private List<Address> addresses = List.of();

    private boolean configured;
    /** Invariant: its address is that of the agent's own claim, unless the agent is leaving. */
    private Reachability state;

    private @Nullable AddressCheck check;
    /** Null unless the agent has a relay, or searches for one. */
    private @Nullable RelayClient client;
    /** What the last check found, if it failed. It applies unless a relay is found. */
    private @Nullable Reachability failure;

    /** The last address that a witness in another subnet has reached. */
    private @Nullable Address reachedFromFar;

    private long checkedNanos;
    private long dueNanos;
    private long pauseNanos;
    private long turn;
    /** Whether datagrams were dropped that would have announced an unchecked address. */
    private boolean heldBack;

    OwnAddress(AgentContext local, Membership membership, DirectAgents agents) {
        this.local = local;
        this.membership = membership;
        this.agents = agents;
        this.state = new Reachability(Kind.UNCHECKED, local.self().address(), null);
    }

    Reachability state() {
        return state;
    }

    List<Address> addresses() {
        return addresses;
    }

    /** Takes the host's addresses. The agent leaves one that the host has lost at once, because nobody can witness that. */
    void addresses(List<Address> next, boolean fixed) {
        if (next.equals(addresses)) {
            return;
        }
        boolean lost = (addresses.isEmpty() || addresses.contains(state.address())) && !next.contains(state.address());
        addresses = List.copyOf(next);
        configured = fixed;
        if (lost) {
            enter(new Reachability(Kind.UNCHECKED, next.getFirst(), null));
        }
        startCheck();
    }

    @Nullable
    RelayClient client() {
        return client;
    }

    /** Returns whether to drop a datagram, because the agent would join with an address that may be wrong. */
    boolean holdsBack() {
        boolean holds = state.kind() == Kind.UNCHECKED && local.lifecycle() == Lifecycle.JOINING && isDeciding();
        heldBack |= holds;
        return holds;
    }

    /** Without pair keys, a silent seed does not delay the join. */
    private boolean isDeciding() {
        return !configured
                && (client != null
                        || (check != null
                                && check.silentRounds() < JOIN_ROUNDS
                                && (check.answeredRounds() > 0 || local.host().provesSenders())));
    }

    // --- checks ----------------------------------------------------------------------------------------------------

    private void startCheck() {
        // two places are left for the addresses that witnesses see
        List<Address> candidates = Stream.concat(Stream.of(state.address()), addresses.stream())
                .filter(address -> !address.isRelayed())
                .distinct()
                .limit(PathMessage.ADDRESSES_MAX - 2)
                .toList();
        check = new AddressCheck(
                local,
                agents,
                candidates,
                configured ? 0 : addresses.getFirst().port(),
                needsFar(candidates.getFirst()));
        nextRound(check);
    }

    /** Only an agent that can take a relay gains anything by distrusting its neighbours. */
    private boolean needsFar(Address address) {
        return !configured
                && local.host().provesSenders()
                && !address.equals(reachedFromFar)
                && agents.areSeedsFarFrom(address);
    }

    private void nextRound(AddressCheck open) {
        open.nextRound();
        schedule(Math.min(RETRY_NANOS, local.timeoutNanos(ROUND_NANOS) << Math.min(open.silentRounds(), 5)));
    }

    private void schedule(long delayNanos) {
        dueNanos = local.nowNanos() + delayNanos;
        local.schedule(delayNanos, Timer.token(Timer.ADDRESS, ++turn));
    }

    private void expedite(long atNanos) {
        if (!addresses.isEmpty() && Math.max(atNanos, local.nowNanos()) < dueNanos) {
            schedule(Math.max(0, atNanos - local.nowNanos()));
        }
    }

    /** Brings the next check forward. */
    void doubt() {
        if (check == null) {
            expedite(checkedNanos + RETRY_NANOS);
        }
    }

    /** Takes an agent that checks its own address as a witness. The first agent of a swarm has no other. */
    void onCaller(Address from) {
        if (check != null
                && check.answeredRounds() == 0
                && check.silentRounds() > 0
                && local.nowNanos() - checkedNanos >= ROUND_NANOS) {
            checkedNanos = local.nowNanos();
            check.ask(from, true);
        }
    }

    void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        AddressCheck open = check;
        if (open == null) {
            startCheck();
        } else if (!concludes(open)) {
            nextRound(open);
        }
        resumeJoining();
    }

    private boolean concludes(AddressCheck open) {
        Address agreed = open.answeredRounds() < MOVE_ROUNDS
                ? null
                : open.isUndisputed(state.address()) ? state.address() : open.agreed();
        boolean filtered = open.isSource(state.address());
        int needed = state.kind() == Kind.RELAYED ? MOVE_ROUNDS : filtered ? FILTERED_ROUNDS : FAIL_ROUNDS;
        if (agreed != null) {
            succeed(agreed);
        } else if (open.answeredRounds() >= needed) {
            // A firewall admits responses only at the source address, which in IPv6 may be a temporary one.
            Address source =
                    addresses.stream().filter(open::isSource).findFirst().orElse(null);
            if (source != null && !filtered && client == null) {
                enter(new Reachability(Kind.UNCHECKED, source, null));
            } else {
                fail(filtered ? Kind.FILTERED : Kind.UNREACHABLE, open.evidence());
            }
        }
        return check == null;
    }

    /** Returns false if the response is unsolicited. */
    boolean onResponse(Response response, long sender) {
        if (check != null && check.onResponse(response)) {
            expedite(local.nowNanos() + local.timeoutNanos(ROUND_NANOS));
            succeedIfConfirmed();
            return true;
        }
        return client != null && client.onResponse(response, sender);
    }

    void onDialBack(long nonce, Address from) {
        if (check != null) {
            check.onDialBack(nonce, from);
            succeedIfConfirmed();
        }
    }

    private void succeedIfConfirmed() {
        if (check != null && check.confirms(state.address())) {
            succeed(state.address());
        }
    }

    private void succeed(Address address) {
        reachedFromFar = check != null && check.isReached(address, true) ? address : reachedFromFar;
        pauseNanos = needsFar(address) ? Math.clamp(2 * pauseNanos, 2 * RETRY_NANOS, INTERVAL_NANOS) : 0;
        endCheck(pauseNanos == 0 ? INTERVAL_NANOS : pauseNanos);
        client = null;
        failure = null;
        enter(new Reachability(Kind.DIRECT, address, null));
    }

    private void fail(Kind kind, @Nullable Evidence evidence) {
        pauseNanos = Math.clamp(
                2 * pauseNanos, 2 * RETRY_NANOS, state.kind() == Kind.UNREACHABLE ? 2 * RETRY_NANOS : INTERVAL_NANOS);
        endCheck(pauseNanos);
        if (evidence == null || client != null) {
            return;
        }
        failure = new Reachability(kind, state.address(), evidence);
        if (configured || !local.host().provesSenders()) {
            enter(failure);
        } else {
            client = new RelayClient(local, agents, this);
            client.tick();
        }
    }

    private void endCheck(long nextNanos) {
        check = null;
        checkedNanos = local.nowNanos();
        schedule(local.random().jittered(nextNanos));
    }

    // --- results ---------------------------------------------------------------------------------------------------

    void onRelayed(Address address) {
        enter(new Reachability(Kind.RELAYED, address, failure == null ? null : failure.evidence()));
    }

    /** An agent that has had a relay goes on searching. One that never had any tries again after its next check. */
    void onNoRelay() {
        boolean hadRelay = state.address().isRelayed();
        client = hadRelay ? client : null;
        if (failure != null) {
            enter(new Reachability(hadRelay ? Kind.UNREACHABLE : failure.kind(), state.address(), failure.evidence()));
        }
        doubt();
    }

    private void enter(Reachability next) {
        assert next.kind() != Kind.RELAYED || (client != null && next.address().isRelayed())
                : "relayed without a relay";
        assert next.kind() != Kind.DIRECT || (client == null && !next.address().isRelayed())
                : "direct, but with a relay";
        Reachability before = state;
        state = next;
        if (!next.address().equals(before.address())) {
            membership.own().moveTo(next.address());
        }
        if (next.kind() != before.kind() || !next.address().equals(before.address())) {
            local.observe(next);
        }
        resumeJoining();
    }

    private void resumeJoining() {
        if (heldBack && !holdsBack()) {
            heldBack = false;
            membership.discovery().retry();
        }
    }
}
