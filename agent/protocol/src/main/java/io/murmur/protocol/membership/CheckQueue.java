package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The open checks, suspicions first and then by age. Starts their probes as they fall due, at a limited rate, so that
 * many deaths at once delay the verdicts instead of adding to the load. There is at most one suspicion for each member
 * of the roster, and the other checks are bounded.
 */
final class CheckQueue implements AwaitedMembers.Checks {
    private static final int CLAIMS_MAX = 256;
    private static final int CLAIMS_PER_SENDER_MAX = 64;
    private static final int PROBES_MAX = 32;
    /** What a failed probe costs, with the pings and nacks of its relays. */
    private static final int DATAGRAMS_PER_PROBE = 16;

    /** More open checks than this, and than one for every {@value #FEW_DIVISOR} members, indicate a common cause. */
    private static final int FEW = 6;

    private static final int FEW_DIVISOR = 32;

    /**
     * The datagrams a second for checks of failures: at least this many, and one for every so many members. Ephemeral
     * members fail often, so each adds one.
     */
    private static final int RATE = 8;

    /** The budget holds the datagrams of this many seconds. */
    private static final int BURST_SECONDS = 6;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final AgentContext local;
    private final Prober prober;
    private final List<Check> open = new ArrayList<>(1);
    private final TokenBucket budget = new TokenBucket();
    private long turn;
    private long timerNanos = Long.MAX_VALUE;

    CheckQueue(AgentContext local, Prober prober) {
        this.local = local;
        this.prober = prober;
    }

    /** Returns whether there is room for a check of a claim, and no check of the same status and address is open. */
    boolean accepts(Check added) {
        int claims = 0;
        int ofSender = 0;
        for (Check check : open) {
            if (check.kind != Check.Kind.SUSPICION) {
                if (isSame(check.claim, added.claim)) {
                    return false;
                }
                claims++;
                ofSender += check.sender == added.sender ? 1 : 0;
            }
        }
        return claims < CLAIMS_MAX && ofSender < CLAIMS_PER_SENDER_MAX;
    }

    private static boolean isSame(Member one, Member other) {
        return one.id() == other.id()
                && one.status() == other.status()
                && one.address().equals(other.address());
    }

    void add(Check check) {
        open.add(check.kind == Check.Kind.SUSPICION ? suspicions() : open.size(), check);
        schedule(check);
    }

    private int suspicions() {
        int count = 0;
        while (count < open.size() && open.get(count).kind == Check.Kind.SUSPICION) {
            count++;
        }
        return count;
    }

    @Override
    public boolean concernUnlisted() {
        return open.stream()
                .anyMatch(check ->
                        check.kind == Check.Kind.DEPARTURE && local.roster().find(check.claim.id()) == null);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Returns whether so many checks are open, as in a mass failure or an overload, that each must be cheap. */
    boolean isCrowded() {
        return open.size() > Math.max(FEW, local.roster().live() / FEW_DIVISOR);
    }

    /** Returns whether the check was open. */
    boolean remove(Check check) {
        return open.remove(check);
    }

    /** Removes all checks but the suspicions that are also in another group's roster. */
    void retainSuspicionsIn(Roster roster) {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        for (Check check : open) {
            if (awaited != null && check.claim.status() == Status.LEFT) {
                awaited.onClaim(check.claim); // its silence would otherwise count as a death
            }
        }
        open.removeIf(check -> !(check instanceof Suspicion suspicion && suspicion.isCurrent(roster)));
    }

    /** Returns a copy of the checks about a member. */
    List<Check> about(long id) {
        List<Check> found = List.of();
        for (int i = 0; i < open.size(); i++) {
            if (open.get(i).claim.id() == id) {
                found = found.isEmpty() ? new ArrayList<>(1) : found;
                found.add(open.get(i));
            }
        }
        return found;
    }

    @Nullable
    Suspicion suspicion(long id) {
        for (int i = 0; i < open.size() && open.get(i) instanceof Suspicion suspicion; i++) {
            if (suspicion.claim.id() == id) {
                return suspicion;
            }
        }
        return null;
    }

    /** Returns whether the timer that fired is the latest one, and if so consumes it. */
    boolean isDue(long firedTurn) {
        if (firedTurn == turn) {
            timerNanos = Long.MAX_VALUE;
        }
        return firedTurn == turn;
    }

    /** Starts the probes that are due. Removes and returns the checks whose probes have failed and whose time is up. */
    List<Check> advance() {
        List<Check> failed = new ArrayList<>(0);
        int vacant = probesMax() - prober.checksInFlight();
        long earliest = Long.MAX_VALUE;
        for (Check check : open) {
            if (check.dueNanos() > local.nowNanos()) {
                earliest = Math.min(earliest, check.dueNanos());
            } else if (check.unresponsive) {
                failed.add(check);
            } else if (check.concernsFailure() && budget.delayNanos(local.nowNanos()) > 0) {
                earliest = Math.min(earliest, local.nowNanos() + budget.delayNanos(local.nowNanos()));
            } else if (vacant-- > 0) { // otherwise the end of a probe advances the queue
                start(check);
            }
        }
        open.removeAll(failed);
        scheduleAt(earliest);
        return failed;
    }

    private void start(Check check) {
        long datagramNanos = local.backoff()
                * NANOS_PER_SECOND
                / (Math.max(RATE, local.roster().live() / RATE) + local.roster().ephemeral());
        long fullNanos = datagramNanos * (check.usesRelays() ? DATAGRAMS_PER_PROBE : 2);
        check.probing = true;
        check.singlePing =
                check.kind != Check.Kind.PRESENCE && (isCrowded() || !budget.holds(local.nowNanos(), fullNanos));
        if (check.concernsFailure()) {
            budget.take(
                    local.nowNanos(), check.singlePing ? datagramNanos : fullNanos, BURST_SECONDS * NANOS_PER_SECOND);
        }
        prober.check(check);
    }

    private int probesMax() {
        return Math.clamp(local.limiter().budget().datagramsMax() / DATAGRAMS_PER_PROBE, 2, PROBES_MAX);
    }

    /** Brings the timer forward if a check is now due earlier. */
    void schedule(Check check) {
        scheduleAt(check.dueNanos());
    }

    /** Uses a single timer, because timers cannot be cancelled and peers' claims must not be able to create many. */
    private void scheduleAt(long dueNanos) {
        long nanos = Math.max(dueNanos, local.nowNanos());
        if (nanos < timerNanos) {
            timerNanos = nanos;
            local.schedule(nanos - local.nowNanos(), Timer.token(Timer.SUSPICION, ++turn));
        }
    }
}
