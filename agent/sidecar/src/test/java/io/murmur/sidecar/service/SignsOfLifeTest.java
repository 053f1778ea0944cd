package io.murmur.sidecar.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SignsOfLifeTest {
    private final HeartbeatDetector signs = new HeartbeatDetector();
    private final Map<Long, Long> versions = new HashMap<>();

    @Test
    void anAgentIsSilentAfterHalfAMinuteUntilItWritesAgain() {
        versions.put(1L, 1L);
        for (int second = 0; second <= 30; second++) {
            assertEquals(Set.of(), signs.look(versions));
        }
        assertEquals(Set.of(1L), signs.look(versions));
        resize(100);
        assertEquals(Set.of(1L), signs.look(versions));
        assertEquals(Set.of(1L), signs.look(versions), "a longer interval revives nobody");
        versions.put(1L, 2L);
        assertEquals(Set.of(), signs.look(versions));
    }

    @Test
    void agentsThatWriteWhenDueAreNeverSilentAndShareOneWriteASecond() {
        for (int owners : List.of(3, 400, 2, 50)) {
            resize(owners);
            int writes = 0;
            for (int second = 0; second < 1000; second++) {
                assertEquals(Set.of(), signs.look(versions));
                List<Long> due = versions.keySet().stream().filter(signs::isDue).toList();
                due.forEach(owner -> versions.merge(owner, 1L, Long::sum));
                writes += due.size();
            }
            assertTrue(writes <= 1000, writes + " writes by " + owners);
        }
    }

    private void resize(int owners) {
        versions.keySet().removeIf(owner -> owner >= owners);
        LongStream.range(0, owners).forEach(owner -> versions.putIfAbsent(owner, 1L));
    }
}
