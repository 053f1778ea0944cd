package io.murmur.hierarchical.tree.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SwarmTermTest {
    private static SwarmTerm term(long group, long generation, long term) {
        return new SwarmTerm(group, generation * SwarmTerm.GENERATION + term);
    }

    @Test
    void aRaisedTermCoversEveryTermThatWentIntoItsFloor() {
        List<SwarmTerm> terms = LongStream.range(0, 27)
                .mapToObj(i -> term(1 + i % 3, i / 3 % 3, 1 + i / 9))
                .toList();
        for (SwarmTerm own : terms) {
            for (SwarmTerm one : terms) {
                for (SwarmTerm other : terms) {
                    SwarmTerm raised = own.raisedAbove(one.max(other));
                    assertTrue(
                            raised.covers(own) && raised.covers(one) && raised.covers(other),
                            () -> raised + " follows " + List.of(own, one, other));
                }
            }
        }
    }

    @Test
    void anotherGroupNeverContinuesAGeneration() {
        assertFalse(term(2, 5, 9).covers(term(1, 5, 3)));
        assertTrue(term(1, 5, 9).covers(term(1, 5, 3)));
    }

    @Test
    void theSidesOfAPartitionBeginDifferentGenerations() {
        SwarmTerm before = term(1, 5, 3);
        assertNotEquals(
                term(2, 0, 1).raisedAbove(before).generation(),
                term(3, 0, 1).raisedAbove(before).generation());
    }

    @Test
    void theHighestAttainableTermLeavesRoomForElectionsAndGenerations() {
        long nowMillis = 1_800_000_000_000L;
        long limit = nowMillis / 8_000;
        SwarmTerm highest = new SwarmTerm(1, limit * SwarmTerm.GENERATION + limit);
        assertTrue(SwarmTerm.isAttainable(highest.value(), nowMillis, false));
        assertFalse(SwarmTerm.isAttainable(highest.value() + 1, nowMillis, false));
        assertFalse(SwarmTerm.isAttainable(SwarmTerm.GENERATION - 1, nowMillis, true));
        assertTrue(
                SwarmTerm.isAttainable(new SwarmTerm(2, 1).raisedAbove(highest).value(), nowMillis, true));
    }
}
