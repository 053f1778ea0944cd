package io.murmur.voting.census;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The asker's count: verifies sums against the roll, adds them up for each choice, and responds with receipts. */
final class Tally {
    private static final int BATCH_MAX = 32;

    /** A batch grows by one for this many valid sums in a row, so forgeries make it fall back to single sums. */
    private static final int STREAK_PER_SUM = 4;

    private final Census census;
    private final CensusContext context;
    private final Roll roll;
    private final SumQueue queue;
    private final List<Total> totals = new ArrayList<>();

    /** The places of all choices. A place that signs two choices counts for the first that arrives. */
    private final BitSet counted = new BitSet();

    private int voters;
    private int streak;

    /** What has been counted for one choice. */
    private static final class Total {
        final BitSet places = new BitSet(0);
        Bytes sum = Bytes.NONE;
        long weight;
    }

    Tally(Census census, Roll roll) {
        this.census = census;
        this.context = census.context();
        this.roll = roll;
        this.queue = new SumQueue(census.id(), roll.header().size());
        census.entry().question().question().choices().forEach(_ -> totals.add(new Total()));
    }

    @Nullable
    Place placeOf(long agent) {
        return roll.placeOf(agent);
    }

    int voters() {
        return voters;
    }

    void onSum(CensusMessage.Sum sum, long from, Address address) {
        int size = roll.header().size();
        if (!census.entry().question().hasChoice(sum.choice())
                || sum.places().size() == 0
                || sum.places().stream().anyMatch(place -> place >= size)) {
            context.reject(from, CensusEvent.Reason.MALFORMED);
            return;
        }
        SumQueue.Waiting dropped = queue.add(sum, from, address);
        if (dropped != null) {
            context.reject(dropped.collector(), CensusEvent.Reason.LIMIT);
        }
    }

    long dueNanos() {
        return queue.isEmpty() ? Census.NEVER : context.work().resumeNanos();
    }

    /** Counts sums until the slice of work ends. */
    void advance() {
        while (!queue.isEmpty() && context.mayWork()) {
            if (queue.first().sum().places().stream().anyMatch(counted::get)) {
                acknowledge(queue.removeFirst()); // nothing can be subtracted from a sum without the ballot
            } else {
                count(nextBatch());
            }
        }
    }

    /** Removes sums of one choice whose places are neither counted nor in each other. */
    private List<SumQueue.Waiting> nextBatch() {
        int size = Math.clamp(
                Math.min(streak / STREAK_PER_SUM, context.local().limiter().available()), 1, BATCH_MAX);
        int choice = queue.first().sum().choice();
        List<SumQueue.Waiting> batch = new ArrayList<>();
        List<SumQueue.Waiting> skipped = new ArrayList<>();
        Set<Integer> taken = new HashSet<>();
        while (!queue.isEmpty() && batch.size() < size && skipped.size() < size) {
            SumQueue.Waiting next = queue.removeFirst();
            Places places = next.sum().places();
            if (next.sum().choice() == choice
                    && places.stream().noneMatch(place -> counted.get(place) || taken.contains(place))) {
                places.stream().forEach(taken::add);
                batch.add(next);
            } else {
                skipped.add(next);
            }
        }
        queue.putBack(skipped);
        return batch;
    }

    private void count(List<SumQueue.Waiting> batch) {
        int choice = batch.getFirst().sum().choice();
        int[] places = batch.stream()
                .flatMapToInt(each -> each.sum().places().stream())
                .toArray();
        context.work().chargeSignatures(batch.size());
        context.work().chargeSum(places.length);
        Bytes sum = context.host()
                .scheme()
                .add(batch.stream().map(each -> each.sum().signature()).toList());
        if (sum != null && roll.verify(places, census.subject(choice), sum)) {
            add(totals.get(choice - 1), places, sum);
            streak = Math.min(streak + batch.size(), BATCH_MAX * STREAK_PER_SUM);
            for (SumQueue.Waiting each : batch) {
                queue.onCounted(each.collector());
                acknowledge(each);
            }
            return;
        }
        streak = 0;
        if (batch.size() > 1) {
            queue.putBack(batch);
        } else {
            queue.onForged(batch.getFirst().collector());
            context.reject(batch.getFirst().collector(), CensusEvent.Reason.SIGNATURE);
        }
    }

    private void add(Total total, int[] places, Bytes sum) {
        total.sum = total.weight == 0
                ? sum
                : Objects.requireNonNull(
                        context.host().scheme().add(List.of(total.sum, sum)), "verified sums are well-formed");
        for (int place : places) {
            counted.set(place);
            total.places.set(place);
            total.weight += roll.weight(place);
        }
        voters += places.length;
    }

    private void acknowledge(SumQueue.Waiting waiting) {
        Places places = waiting.sum().places();
        Places done = places.filter(counted::get);
        long attempt = census.entry().attempt();
        context.work().chargeSignatures(1);
        Bytes signature = context.host()
                .signer()
                .sign(CensusMessage.Receipt.subject(census.id(), attempt, done, context.hasher()));
        Places again = places.filter(place -> !counted.get(place));
        census.send(
                waiting.collector(),
                waiting.address(),
                new CensusMessage.Receipt(census.id(), attempt, done, again, signature));
    }

    /** Returns the count so far, which is open unless it decides the census. */
    CensusResult result() {
        CensusResult open = new CensusResult(
                CensusResult.Stage.OPEN,
                voters,
                totals.stream().map(total -> total.weight).toList());
        long lacking = roll.header().quorum() - open.leadingWeight();
        if (lacking <= 0) {
            return open.at(CensusResult.Stage.CERTIFIED);
        }
        return lacking > open.missing(roll.header()) ? open.at(CensusResult.Stage.SPLIT) : open;
    }

    CensusCertificate certificate(int choice) {
        Total total = totals.get(choice - 1);
        return CensusCertificate.of(census.entry().question(), choice, total.places, total.sum);
    }
}
