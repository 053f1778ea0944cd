package io.murmur.hierarchical.query.aggregate.publish;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Step;
import io.murmur.hierarchical.query.aggregate.SumNode;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader replaces its predecessor's result at once, and yields only to the leader of a larger part of the swarm. */
class PublishedTotalTest {
    private static final Definition DEFINITION = new Definition("disk", Shape.PLAIN, true);
    private static final long LEADS_SINCE = 1_000;

    private static PublishedTotal result(long signer, long millis, int agents, int missingGroups) {
        Summary summary = Summary.empty(Shape.PLAIN);
        Step step = new Step(
                signer, millis, agents, missingGroups > 0, new SumNode(Hash.ZERO, Stats.NONE), Hash.ZERO, Bytes.NONE);
        return new PublishedTotal(
                DEFINITION,
                millis,
                new Coverage(agents, 1, missingGroups, 0, false),
                new Total(summary, List.of(), step, null));
    }

    @Test
    void aPartYieldsToARivalThatCoversAsMuch() {
        PublishedTotal own = result(1, 50_000, 100, 1);
        assertFalse(own.replaces(result(2, 2_000, 100, 2), LEADS_SINCE));
        assertTrue(own.replaces(result(2, 2_000, 99, 1), LEADS_SINCE));
        assertTrue(result(1, 50_000, 100, 0).replaces(result(2, 2_000, 200, 1), LEADS_SINCE), "a whole result");
    }

    @Test
    void aPartReplacesWhatNoLongerHolds() {
        PublishedTotal own = result(1, 3_000, 100, 1);
        assertTrue(own.replaces(result(2, 500, 200, 1), LEADS_SINCE), "its predecessor's");
        assertTrue(own.replaces(result(1, 2_000, 200, 1), LEADS_SINCE), "its own");
        assertTrue(own.replaces(result(2, 2_000, 200, 0), LEADS_SINCE), "from before a cut");
    }
}
