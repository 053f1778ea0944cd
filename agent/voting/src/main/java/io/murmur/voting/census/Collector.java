package io.murmur.voting.census;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the ballots of an agent's cohort, sends their sums to the asker once a period, and forwards the receipts. It
 * never retries: a voter without a receipt does.
 */
final class Collector {
    /** The maximum number of voters, which is more than two cohorts have. */
    private static final int VOTERS_MAX = 512;

    private final Census census;
    private final CensusContext context;

    /** The first ballot of each voter, by its id. */
    private final Map<Long, Held> ballots = new LinkedHashMap<>();

    /** Whether a sum has failed, so that every ballot is verified alone. */
    private boolean distrusts;

    private long sumNanos = Census.NEVER;
    private boolean hasReceipts;

    /** How much of a ballot has been verified. */
    private enum Checked {
        NOTHING,
        PLACE,
        ALL,
        INVALID
    }

    private static final class Held {
        final CensusMessage.Ballot ballot;
        Checked checked = Checked.NOTHING;

        /** Whether the ballot is due to be summed or, once it has a receipt, the receipt to be forwarded. */
        boolean isDue;

        CensusMessage.@Nullable Receipt receipt;

        Held(CensusMessage.Ballot ballot) {
            this.ballot = ballot;
        }

        int place() {
            return ballot.place().index();
        }

        boolean awaitsSum() {
            return isDue && receipt == null && checked != Checked.INVALID;
        }
    }

    Collector(Census census) {
        this.census = census;
        this.context = census.context();
    }

    void onBallot(CensusMessage.Ballot ballot, long from) {
        if (ballot.place().agent() != from || !census.entry().question().hasChoice(ballot.choice())) {
            context.reject(from, CensusEvent.Reason.MALFORMED);
        } else if (ballots.size() >= VOTERS_MAX
                && !ballots.containsKey(from)
                && from != context.local().id()) {
            context.reject(from, CensusEvent.Reason.LIMIT);
        } else {
            markDue(ballots.computeIfAbsent(from, _ -> new Held(ballot)));
        }
    }

    /** Handles a receipt from the asker. The voters verify it. */
    void onReceipt(CensusMessage.Receipt receipt) {
        CensusMessage.Receipt forwarded = new CensusMessage.Receipt(
                receipt.census(), receipt.attempt(), receipt.counted(), Places.NONE, receipt.signature());
        for (Held held : ballots.values()) {
            if (held.receipt == null && receipt.counted().contains(held.place())) {
                held.receipt = forwarded;
                markDue(held);
            } else if (held.receipt == null && receipt.again().contains(held.place())) {
                markDue(held);
            }
        }
    }

    private void markDue(Held held) {
        held.isDue = true;
        hasReceipts |= held.receipt != null;
        if (held.awaitsSum() && sumNanos == Census.NEVER) {
            long nowNanos = context.local().nowNanos();
            long phase = SplitMix64.mix(context.local().id()) >>> 1; // spreads the sums of all groups over the period
            sumNanos = nowNanos + Math.floorMod(phase - nowNanos, census.periodNanos());
        }
    }

    long dueNanos() {
        return Math.max(hasReceipts ? 0 : sumNanos, context.work().resumeNanos());
    }

    void advance() {
        if (hasReceipts) {
            hasReceipts = !forwardReceipts();
        }
        while (sumNanos <= context.local().nowNanos() && context.mayWork()) {
            List<Held> batch = nextBatch();
            if (batch.isEmpty()) {
                sumNanos = Census.NEVER;
            } else if (verifyEach(batch)) {
                sendSum(batch);
            }
        }
    }

    /** Returns false if the send limit was reached. */
    private boolean forwardReceipts() {
        for (Held held : ballots.values()) {
            CensusMessage.Receipt receipt = held.receipt;
            if (held.isDue && receipt != null) {
                if (!context.local().limiter().hasBudget()) {
                    return false;
                }
                held.isDue = false;
                Member voter = context.local().roster().find(held.ballot.place().agent());
                if (voter != null) {
                    census.send(voter.id(), voter.address(), receipt);
                }
            }
        }
        return true;
    }

    /** Returns ballots of one choice that await a sum. */
    private List<Held> nextBatch() {
        List<Held> waiting = ballots.values().stream().filter(Held::awaitsSum).toList();
        return waiting.stream()
                .filter(held ->
                        held.ballot.choice() == waiting.getFirst().ballot.choice())
                .limit(Places.SIZE_MAX)
                .toList();
    }

    /** Runs the checks of single ballots. Returns false if one fails, or the slice of work ends first. */
    private boolean verifyEach(List<Held> batch) {
        for (Held held : batch) {
            Place place = held.ballot.place();
            if (held.checked == Checked.NOTHING) {
                context.work().chargeSignatures(1);
                held.checked =
                        context.isGenuine(place, census.entry().question().roll(), place.agent())
                                ? Checked.PLACE
                                : Checked.INVALID;
            }
            if (held.checked == Checked.PLACE && distrusts) {
                held.checked = isValid(List.of(held), held.ballot.signature()) ? Checked.ALL : Checked.INVALID;
            }
            if (held.checked == Checked.INVALID) {
                context.reject(place.agent(), CensusEvent.Reason.SIGNATURE);
                return false;
            }
            if (!context.work().isAvailable()) {
                return false;
            }
        }
        return true;
    }

    /** A valid sum does not vouch for its parts, since two liars' errors can cancel out. So each new one is verified. */
    private void sendSum(List<Held> batch) {
        context.work().chargeSignatures(batch.size());
        Bytes sum = context.host()
                .scheme()
                .add(batch.stream().map(held -> held.ballot.signature()).toList());
        if (!distrusts && (sum == null || !isValid(batch, sum))) {
            distrusts = true;
            return;
        }
        batch.forEach(held -> held.isDue = false);
        if (sum != null) {
            Places places = Places.of(batch.stream().mapToInt(Held::place));
            census.sendToAsker(
                    new CensusMessage.Sum(census.id(), batch.getFirst().ballot.choice(), places, sum));
        }
    }

    private boolean isValid(List<Held> batch, Bytes sum) {
        context.work().chargeSum(batch.size());
        List<Bytes> keys = batch.stream().map(held -> held.ballot.place().key()).toList();
        return context.host()
                .scheme()
                .verify(keys, census.subject(batch.getFirst().ballot.choice()), sum);
    }
}
