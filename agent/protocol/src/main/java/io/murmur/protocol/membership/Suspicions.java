package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks suspected members, each of which has a timeout in which to refute. The timeout starts at its maximum, and
 * falls logarithmically to its minimum with the number of independent confirmations (Lifeguard §IV-B). One slow accuser
 * therefore cannot remove a live member, while many accusers remove a dead one quickly.
 */
final class Suspicions {
    private final AgentContext local;
    private final MembershipSettings settings;
    private List<Suspicion> open = List.of();
    private long turn;
    private long dueNanos = Long.MAX_VALUE;

    private static final class Suspicion {
        final Member member;
        private final long startNanos;
        private final long minNanos;
        private final long maxNanos;
        private final long[] accusers;
        private int accuserCount = 1;

        private Suspicion(Member member, long accuser, long startNanos, long min, long max, int wanted) {
            this.member = member;
            this.startNanos = startNanos;
            this.minNanos = min;
            this.maxNanos = max;
            this.accusers = new long[wanted + 1];
            this.accusers[0] = accuser;
        }

        /** Adds a confirmation. Returns false if this accuser was already counted, or if there are enough. */
        boolean confirm(long accuser) {
            if (accuserCount == accusers.length) {
                return false;
            }
            for (int i = 0; i < accuserCount; i++) {
                if (accusers[i] == accuser) {
                    return false;
                }
            }
            accusers[accuserCount++] = accuser;
            return true;
        }

        /** Returns when the member is declared dead, unless it refutes first. */
        long deadlineNanos() {
            int wanted = accusers.length - 1;
            double progress = wanted == 0 ? 1 : Math.log(accuserCount) / Math.log(wanted + 1.0);
            return startNanos + Math.max(minNanos, (long) (maxNanos - progress * (maxNanos - minNanos)));
        }
    }

    Suspicions(AgentContext local, MembershipSettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Starts suspecting a member, replacing any earlier suspicion of it. */
    void start(Member member, long accuser) {
        cancel(member.id());
        int live = local.roster().live();
        long min = settings.suspicionNanosMin(live);
        long max = (long) (min * settings.suspicionFactorMax());
        int wanted = Math.max(0, Math.min(settings.confirmations(), live - 3));
        if (open.isEmpty()) {
            open = new ArrayList<>(1);
        }
        Suspicion suspicion = new Suspicion(member, accuser, local.nowNanos(), min, max, wanted);
        open.add(suspicion);
        scheduleAt(suspicion.deadlineNanos());
    }

    /** Adds a confirmation for a member. Returns false if this accuser was already counted, or if there are enough. */
    boolean confirm(long id, long accuser) {
        for (Suspicion suspicion : open) {
            if (suspicion.member.id() == id) {
                boolean counts = suspicion.confirm(accuser);
                if (counts) {
                    scheduleAt(suspicion.deadlineNanos());
                }
                return counts;
            }
        }
        return false;
    }

    /** Handles the timer, unless it is stale. Removes and returns the members whose timeout has elapsed. */
    List<Member> expire(long firedTurn) {
        if (firedTurn != turn) {
            return List.of();
        }
        dueNanos = Long.MAX_VALUE;
        List<Member> due = open.stream()
                .filter(suspicion -> suspicion.deadlineNanos() <= local.nowNanos())
                .map(suspicion -> suspicion.member)
                .toList();
        due.forEach(member -> cancel(member.id()));
        return due;
    }

    /** Schedules the timer for the earliest deadline, if any. */
    void scheduleNext() {
        long earliest = Long.MAX_VALUE;
        for (Suspicion suspicion : open) {
            earliest = Math.min(earliest, suspicion.deadlineNanos());
        }
        scheduleAt(earliest);
    }

    /** Uses a single timer, because timers cannot be cancelled and peers' claims must not be able to create many. */
    private void scheduleAt(long deadlineNanos) {
        if (deadlineNanos < dueNanos) {
            dueNanos = deadlineNanos;
            long delay = Math.max(0, deadlineNanos - local.nowNanos());
            local.schedule(delay, Timer.token(Timer.SUSPICION, ++turn));
        }
    }

    void cancel(long id) {
        if (!open.isEmpty()) {
            open.removeIf(suspicion -> suspicion.member.id() == id);
        }
    }
}
