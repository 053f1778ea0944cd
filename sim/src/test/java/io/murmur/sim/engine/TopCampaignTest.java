package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link TreeChurn} for many seeds: {@code -Dcampaign.trees} of them, from {@code -Dcampaign.first}. {@code -Dcampaign.pairKeys=true} proves senders. */
@Tag("campaign")
class TopCampaignTest {
    @Test
    void everyRunEndsAsOneTreeWithOneLeaderAndAllWrites() {
        long first = Long.getLong("campaign.first", 1);
        int runs = Integer.getInteger("campaign.trees", 1_000);
        Queue<String> shortfalls = new ConcurrentLinkedQueue<>();
        List<String> failures = LongStream.range(first, first + runs)
                .parallel()
                .mapToObj(seed -> failure(seed, shortfalls))
                .flatMap(Optional::stream)
                .toList();
        assertEquals(
                List.of(),
                failures.stream().flatMap(failure -> failure.lines().limit(1)).toList());
        shortfalls.forEach(System.out::println);
        assertTrue(shortfalls.size() <= Math.ceilDiv(runs, 100), shortfalls.toString());
    }

    private static Optional<String> failure(long seed, Queue<String> shortfalls) {
        try {
            shortfalls.addAll(new TreeChurn(seed, EventSink.none()).run());
            return Optional.empty();
        } catch (AssertionError failed) {
            System.out.println(failed.getMessage());
            return Optional.of(String.valueOf(failed.getMessage()));
        } catch (RuntimeException crashed) {
            throw new IllegalStateException("seed " + seed, crashed);
        }
    }
}
