package io.murmur.voting.census;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Sends an agent's ballot until it has the asker's receipt. Each turn adds more collectors of the agent's cohort, and at
 * last the agent collects for itself, so it needs no other honest agent than the asker.
 */
final class BallotSender {
    /** The collectors of a turn double up to this number. */
    private static final int WIDTH_MAX = 8;

    /**
     * The first turn in which the first collectors get the ballot again. A flooded asker drops sums, and reaches those of
     * later collectors only after the forgeries that rank before them.
     */
    private static final int RETURN_TURN = 3;

    /** The first turn in which the agent also collects for itself. Later turns get longer. */
    private static final int DIRECT_TURN = 5;

    private static final int DOUBLINGS_MAX = 5;

    /** The collectors that may still forward a receipt: the first ones, and the others of four full turns. */
    private static final int AWAITED_MAX = 5 * WIDTH_MAX;

    private final Census census;
    private final CensusMessage.Ballot ballot;
    private final List<Long> awaited = new ArrayList<>(1);
    private int turn;
    private int tried;
    private long dueNanos;

    BallotSender(Census census, CensusMessage.Ballot ballot, long dueNanos) {
        this.census = census;
        this.ballot = ballot;
        this.dueNanos = dueNanos;
    }

    long dueNanos() {
        return dueNanos;
    }

    void advance() {
        AgentContext local = census.context().local();
        if (local.nowNanos() < dueNanos) {
            return;
        }
        if (!local.limiter().hasBudget()) {
            dueNanos = local.nowNanos() + local.limiter().remainingNanos();
            return;
        }
        List<Member> collectors = Cohort.collectors(ballot.census(), local.roster(), local.id());
        int width = Math.min(collectors.size(), Math.min(tried + 1, WIDTH_MAX));
        Set<Member> chosen = new LinkedHashSet<>();
        if (turn >= RETURN_TURN) {
            chosen.addAll(collectors.subList(0, width));
        }
        for (int i = 0; i < width; i++) {
            chosen.add(collectors.get(tried++ % collectors.size()));
        }
        chosen.forEach(this::send);
        if (turn >= DIRECT_TURN) {
            send(local.self());
        }
        dueNanos = local.nowNanos() + (census.turnNanos() << Math.clamp(turn - DIRECT_TURN, 0, DOUBLINGS_MAX));
        turn++;
    }

    private void send(Member collector) {
        awaited.remove(Long.valueOf(collector.id()));
        awaited.add(collector.id());
        if (awaited.size() > AWAITED_MAX) {
            awaited.removeFirst();
        }
        census.send(collector.id(), collector.address(), ballot);
    }

    /** Returns whether a receipt proves that the ballot is counted. Verifies at most one for each ballot sent. */
    boolean isAcknowledgedBy(CensusMessage.Receipt receipt, long from) {
        if (!receipt.counted().contains(ballot.place().index()) || !awaited.remove(Long.valueOf(from))) {
            return false;
        }
        CensusContext context = census.context();
        Hash subject =
                CensusMessage.Receipt.subject(receipt.census(), receipt.attempt(), receipt.counted(), context.hasher());
        boolean valid = context.host().signatures().verify(census.entry().receiptKey(), subject, receipt.signature());
        if (!valid) {
            context.reject(from, CensusEvent.Reason.SIGNATURE);
        }
        return valid;
    }
}
