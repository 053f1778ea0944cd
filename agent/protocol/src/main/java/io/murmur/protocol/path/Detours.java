package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.path.PathMessage.Request;
import io.murmur.protocol.roster.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds a third agent through which to send to a peer whose direct link is broken. An agent takes a detour only by its own
 * tests, so a liar cannot attract the traffic of a working link.
 */
final class Detours {
    private static final long TICK_NANOS = 500_000_000;

    /** A link is tested once this many datagrams, over at least a tick, have had nothing in return. */
    private static final int UNANSWERED_MIN = 3;

    private static final long RETEST_NANOS = 15_000_000_000L;
    private static final int WATCHED_MAX = 256;
    private static final int DETOURS_MAX = 128;
    private static final int TRIALS_MAX = 4;

    /** The direct tests in a row that must fail before a detour is taken, or succeed before it ends. */
    private static final int DIRECT_TESTS = 2;

    /** The failed tests in a row after which a detour is given up. Every second one changes the third agent. */
    private static final int MISSES_MAX = 8;

    /** A working detour is tested in one tick of this many. */
    private static final int CALM_TICKS = 4;

    /** A large swarm has many detours. Unused ones are tested only for this long after a change of the roster. */
    private static final int CHANGED_TICKS = 60;

    private static final int UNUSED_TICKS_MAX = 240;

    private final AgentContext local;
    private final DirectAgents agents;
    private final SequencedMap<Address, Silence> silent = new LinkedHashMap<>(2);
    private final Map<Address, Detour> detours = new LinkedHashMap<>(2);
    private boolean scheduled;
    private long rosterDigest;
    private int changedTicks;

    private static final class Silence {
        int datagrams;
        long testNanos;
    }

    private enum Stage {
        /** The peer's datagrams have come this way. Only responses take it. */
        OFFERED,
        TRIAL,
        TAKEN
    }

    private static final class Detour {
        /** Of the direct test. That through the third agent has the next. */
        final long nonce;

        Stage stage = Stage.OFFERED;

        @Nullable
        Address via;

        int directMisses;
        int directHits;
        int misses;
        int ticks;
        int unusedTicks;

        Detour(long nonce) {
            this.nonce = nonce;
        }
    }

    Detours(AgentContext local, DirectAgents agents) {
        this.local = local;
        this.agents = agents;
    }

    /** Records a datagram for a peer, and returns whether it takes a detour. Sends nothing, because one is being written. */
    boolean onSend(Address peer) {
        Detour detour = detours.get(peer);
        if (detour != null) {
            detour.unusedTicks = 0;
            detour.stage = detour.stage == Stage.OFFERED ? Stage.TRIAL : detour.stage;
            return detour.stage == Stage.TAKEN;
        }
        Silence silence = silent.computeIfAbsent(peer, _ -> new Silence());
        if (silence.datagrams == 0) {
            silence.testNanos = local.nowNanos() + TICK_NANOS;
        }
        silence.datagrams = Math.min(silence.datagrams + 1, UNANSWERED_MIN);
        if (silence.datagrams == UNANSWERED_MIN && local.nowNanos() >= silence.testNanos && mayTry()) {
            silence.testNanos = local.nowNanos() + RETEST_NANOS;
            if (!isDead(peer)) {
                add(peer).stage = Stage.TRIAL;
            }
        }
        if (silent.size() > WATCHED_MAX) {
            silent.pollFirstEntry();
        }
        return false;
    }

    private boolean mayTry() {
        return detours.size() < DETOURS_MAX
                && detours.values().stream()
                                .filter(detour -> detour.stage == Stage.TRIAL)
                                .count()
                        < TRIALS_MAX;
    }

    /** Indirect probes have failed too, so there is no way round. */
    private boolean isDead(Address peer) {
        return local.roster().dead() > 0
                && local.roster()
                        .any(member -> member.isAbsent() && member.address().equals(peer));
    }

    /** Records that something has arrived directly. */
    void onHeard(Address peer) {
        silent.remove(peer);
    }

    /** Records that a peer's datagram has come through a third agent. Returns whether that is new. */
    boolean onOffered(Address peer, Address via) {
        boolean known = detours.containsKey(peer);
        Detour detour = known || detours.size() >= DETOURS_MAX / 2 ? detours.get(peer) : add(peer);
        if (detour != null && (detour.via == null || detour.stage == Stage.OFFERED)) {
            detour.via = via;
        }
        return !known;
    }

    private Detour add(Address peer) {
        assert detours.size() < DETOURS_MAX && !detours.containsKey(peer) : "too many detours, or two to a peer";
        Detour detour = new Detour(local.nonce());
        detours.put(peer, detour);
        schedule(0);
        return detour;
    }

    private void schedule(long delayNanos) {
        if (!scheduled && !detours.isEmpty()) {
            scheduled = true;
            local.schedule(delayNanos, Timer.token(Timer.DETOURS, 0));
        }
    }

    /** Returns the third agent for a peer, even if the detour is not taken yet, or null. */
    @Nullable
    Address via(Address peer) {
        Detour detour = detours.get(peer);
        return detour == null ? null : detour.via;
    }

    /** Returns the third agents of the detours that are taken, by peer. */
    Map<Address, Address> taken() {
        Map<Address, Address> taken = new LinkedHashMap<>();
        detours.forEach((peer, detour) -> {
            if (detour.stage == Stage.TAKEN && detour.via != null) {
                taken.put(peer, detour.via);
            }
        });
        return taken;
    }

    void tick() {
        scheduled = false;
        boolean relayed = local.self().address().isRelayed();
        detours.values()
                .removeIf(detour -> relayed
                        || detour.misses >= MISSES_MAX
                        || detour.unusedTicks++ >= (detour.stage == Stage.TAKEN ? UNUSED_TICKS_MAX : 2 * MISSES_MAX));
        changedTicks = rosterDigest == local.roster().digest() ? Math.max(0, changedTicks - 1) : CHANGED_TICKS;
        rosterDigest = local.roster().digest();
        detours.forEach((peer, detour) -> {
            boolean due = (changedTicks > 0 || detour.unusedTicks <= CALM_TICKS) && ++detour.ticks % CALM_TICKS == 0;
            if (detour.stage == Stage.TRIAL
                    || (detour.stage == Stage.TAKEN && (detour.misses > 0 || detour.directHits > 0 || due))) {
                test(peer, detour);
            }
        });
        schedule(local.timeoutNanos(TICK_NANOS));
    }

    /** A test counts as missed until its response arrives. */
    private void test(Address peer, Detour detour) {
        new Request(detour.nonce).send(local, peer, false);
        if (detour.directMisses++ == 0) {
            return;
        }
        detour.directHits = 0;
        if (detour.via == null || (detour.misses > 0 && detour.misses % 2 == 0)) {
            Address other = agents.draw(
                    detour.misses > MISSES_MAX / 2,
                    address -> address.equals(peer) || address.equals(detour.via) || detours.containsKey(address));
            detour.via = other == null ? detour.via : other;
        }
        assert !peer.equals(detour.via) : "a detour through the peer itself";
        detour.misses++;
        if (detour.via != null) {
            new Request(detour.nonce + 1).send(local, peer, true);
        }
    }

    void onResponse(long nonce) {
        detours.values().removeIf(detour -> {
            if (nonce == detour.nonce + 1) {
                detour.misses = 0;
                detour.stage = detour.directMisses > DIRECT_TESTS ? Stage.TAKEN : detour.stage;
            } else if (nonce == detour.nonce) {
                detour.directMisses = 0;
                return detour.stage != Stage.TAKEN || ++detour.directHits >= DIRECT_TESTS;
            }
            return false;
        });
    }
}
