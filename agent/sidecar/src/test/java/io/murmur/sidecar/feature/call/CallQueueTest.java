package io.murmur.sidecar.feature.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private final CallQueue<Long> queue = new CallQueue<>();
    private final List<Long> started = new ArrayList<>();
    private final List<Long> running = new ArrayList<>();
    private int refusals;

    private void fill(int calls) {
        LongStream.rangeClosed(1, calls).forEach(number -> queue.add(number, number));
    }

    private void sendTo(int places) {
        for (Long next = queue.poll(); next != null; next = queue.poll()) {
            if (running.size() < places) {
                running.add(next);
                started.add(next);
            } else {
                refusals++;
                queue.add(next, next);
            }
        }
    }

    @Test
    void callsStartInOrderLeaveNoPlaceFreeAndCostOneRefusalATick() {
        fill(1_000);
        for (int tick = 0; started.size() < 1_000; tick++) {
            sendTo(12);
            assertEquals(12, running.size());
            queue.tick(running::contains);
            sendTo(12);
            assertTrue(refusals <= tick + 2);
            queue.remove(running.remove(tick % 12));
        }
        assertEquals(LongStream.rangeClosed(1, 1_000).boxed().toList(), started);
    }

    @Test
    void newPlacesAreFoundInLogarithmicTimeButALateProbeCausesNoOthers() {
        fill(1_000);
        sendTo(0);
        for (int tick = 0; tick < 100; tick++) {
            queue.tick(_ -> false);
            sendTo(200);
        }
        assertEquals(1, running.size());
        for (int tick = 0; tick < 7; tick++) {
            queue.tick(running::contains);
            sendTo(200);
        }
        assertEquals(200, running.size());
    }
}
