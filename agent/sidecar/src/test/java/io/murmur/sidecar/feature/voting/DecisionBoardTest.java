package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.voting.chain.DecisionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DecisionBoardTest {
    private final DecisionBoard board = new DecisionBoard();

    @Test
    void aSearchNeitherBlocksTheLoopNorMissesAConcurrentUpdate() throws InterruptedException {
        DecisionView update = new DecisionView(new TreeMap<>(), 3, List.of(), Map.of(), Map.of(), Map.of());
        List<DecisionView> searched = new ArrayList<>();
        String found = board.await(
                view -> {
                    searched.add(view);
                    if (view.self() == update.self()) {
                        return "the update";
                    }
                    join(Thread.ofPlatform().start(() -> board.publish(update)));
                    return null;
                },
                TimeUnit.HOURS.toNanos(1));
        assertEquals("the update", found);
        assertEquals(List.of(DecisionView.NONE, update), searched);
    }

    @Test
    void awaitReturnsNullOnTimeout() throws InterruptedException {
        assertNull(board.await(view -> null, 1));
    }

    private static void join(Thread loop) {
        try {
            loop.join();
        } catch (InterruptedException e) {
            throw new AssertionError("the loop waits for the search", e);
        }
    }
}
