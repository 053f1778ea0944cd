package io.murmur.sidecar.os.health;

import static io.murmur.sidecar.feature.log.Lines.loggerOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Troubles.Report;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TroublesTest {
    private final Troubles troubles = new Troubles();

    @Test
    void aTroubleStaysActiveUntilItIsCleared() {
        troubles.raise(Trouble.STORE, "the disk is full");
        troubles.raise(Trouble.STORE, "the disk is read-only");
        assertEquals(List.of(new Report(Trouble.STORE, "the disk is read-only")), troubles.active());
        assertTrue(troubles.ready(), "the agent still serves its application");
        troubles.clear(Trouble.STORE, "the disk is written again");
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anAgentWhoseClockIsWrongIsNotReady() {
        troubles.raise(Trouble.CLOCK, "the clock is 30 s ahead");
        assertFalse(troubles.ready());
    }

    @Test
    void aTroubleIsLoggedOnceHoweverOftenItIsReported() {
        Lines lines = new Lines();
        Logger log = loggerOf(Troubles.class);
        log.addHandler(lines);
        try {
            Stream.of("full", "full", "still full").forEach(reason -> troubles.raise(Trouble.STORE, reason));
            troubles.clear(Trouble.STORE, "saved again");
            troubles.clear(Trouble.STORE, "saved again");
        } finally {
            log.removeHandler(lines);
        }
        assertEquals(List.of("full", "saved again"), lines.seen);
    }

    /** Captures log messages. */
    private static final class Lines extends Handler {
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord line) {
            seen.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void anAgentThatIsNotAdmittedDoesNotBlameTheNetwork() {
        Troubles refused = new Troubles();
        refused.raise(Trouble.TREE, "check the network");
        refused.raise(Trouble.ADMISSION, "revoked");
        refused.raise(Trouble.ISOLATED, "check the network");

        assertEquals(List.of(new Troubles.Report(Trouble.ADMISSION, "revoked")), List.copyOf(refused.active()));
    }
}
