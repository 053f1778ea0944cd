package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Campaign;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link TreeChurn} for many seeds, from {@code -Dcampaign.first}. {@code -Dcampaign.pairKeys=true} proves senders. */
@Tag("campaign")
class TopCampaignTest {
    @Test
    void everyRunEndsAsOneTreeWithOneLeaderAndAllWrites() {
        long first = Long.getLong("campaign.first", 1);
        int runs = Campaign.runs(1_000);
        List<String> failures = LongStream.range(first, first + runs)
                .parallel()
                .mapToObj(TopCampaignTest::failure)
                .flatMap(Optional::stream)
                .toList();
        assertEquals(
                List.of(),
                failures.stream().flatMap(failure -> failure.lines().limit(1)).toList());
    }

    private static Optional<String> failure(long seed) {
        try {
            new TreeChurn(seed, EventSink.none()).run();
            return Optional.empty();
        } catch (AssertionError failed) {
            System.out.println(failed.getMessage());
            return Optional.of(String.valueOf(failed.getMessage()));
        } catch (RuntimeException crashed) {
            throw new IllegalStateException("seed " + seed, crashed);
        }
    }
}
