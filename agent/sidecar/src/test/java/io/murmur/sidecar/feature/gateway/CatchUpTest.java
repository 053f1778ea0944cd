package io.murmur.sidecar.feature.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private final CatchUp catchUp = new CatchUp();
    private final List<Integer> runs = new ArrayList<>();
    private int second;

    private void pass(int seconds, boolean inTouch) {
        for (int i = 0; i < seconds; i++) {
            catchUp.tick(inTouch, TimeUnit.SECONDS.toNanos(++second));
        }
    }

    @Test
    void neitherAPauseNorAPartitionCounts() {
        catchUp.after(() -> runs.add(second));
        pass(9, true);
        second += 60;
        pass(9, true);
        pass(22, false);
        pass(30, true);
        assertEquals(List.of(110), runs);
    }

    @Test
    void laterTasksHoldUpNoEarlierOnes() {
        for (int i = 0; i < 12; i++) {
            catchUp.after(() -> runs.add(second));
            pass(1, true);
        }
        assertEquals(List.of(11), runs);
        pass(30, true);
        assertEquals(12, runs.size());
    }
}
