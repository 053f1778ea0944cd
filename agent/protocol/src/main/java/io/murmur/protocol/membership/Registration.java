package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.Message;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A new member's request to be announced to its group. All new members register with the same
 * member, so that it can announce their {@link Arrivals} together. It responds with its roster.
 */
final class Registration {
    private static final int ATTEMPTS_MAX = 3;

    private final AgentContext local;
    private final ClaimQueue claims;
    private final long timeoutNanos;
    private long group;
    /** The requests sent in this group. Each goes to the next higher id, because the previous one may be dead. */
    private int attempts;

    private long dueNanos;

    Registration(AgentContext local, MembershipSettings settings, ClaimQueue claims) {
        this.claims = claims;
        this.local = local;
        this.timeoutNanos = settings.probeIntervalNanos() / 2;
    }

    /** In a small group gossip is as cheap as a batch, and a flat swarm is too large for one agent to address. */
    static boolean isUsed(AgentContext local) {
        return local.isInGroup() && local.roster().live() > ClaimQueue.SMALL_SWARM_MAX;
    }

    /** Sends the first request. */
    void start() {
        var _ = request();
    }

    /** Sends the next request after a timeout. Returns whether the registration has instead ended unanswered. */
    boolean onTimeout(long turn) {
        return turn == Timer.turn(dueNanos) && (local.lifecycle() != Lifecycle.READY || !request());
    }

    /** Sends the next request. If there is none left to try, gossips this agent's claim and returns false. */
    private boolean request() {
        // After a split, the attempts so far may have gone to the other half.
        if (group != local.group()) {
            group = local.group();
            attempts = 0;
        }
        Member registrar = attempts < ATTEMPTS_MAX ? peer(attempts++) : null;
        if (registrar == null) {
            claims.addOwn(local.self());
            return false;
        }
        local.send(registrar.address(), new Message.Join(local.self()));
        long delayNanos = 2 * local.memberTimeoutNanos(timeoutNanos / 2);
        dueNanos = local.nowNanos() + delayNanos;
        local.schedule(delayNanos, Timer.token(Timer.REGISTRATION, dueNanos));
        return true;
    }

    private @Nullable Member peer(int rank) {
        return registrars(local.roster())
                .filter(member -> member.id() != local.id())
                .skip(rank)
                .findFirst()
                .orElse(null);
    }

    /** Returns the live members in the order of their ids, with the lasting ones first. */
    static Stream<Member> registrars(Roster roster) {
        Stream<Member> live = IntStream.range(0, roster.slots())
                .mapToObj(roster::at)
                .filter(member -> member != null && member.status().live());
        return roster.isMixed() ? live.sorted(Comparator.comparing(Member::ephemeral)) : live;
    }
}
