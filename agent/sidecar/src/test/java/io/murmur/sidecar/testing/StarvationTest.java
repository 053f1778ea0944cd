package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.murmur.protocol.testing.Starvation;
import io.murmur.sidecar.host.node.OverloadTrouble;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure names the signs of starvation. In this module, so that it uses the agent's real warning. */
class StarvationTest {
    private final Throwable failure = new AssertionError("timed out");

    /** The repetition passes only if JUnit has detected the extension, which resets the warnings. */
    @RepeatedTest(2)
    void namesOnlyTheWarningsOfTheCurrentTest(@TempDir Path directory) throws Exception {
        assertSame(failure, Starvation.explain(failure, 1));

        Troubles troubles = new Troubles();
        OverloadTrouble overload = new OverloadTrouble(troubles);
        while (troubles.active().isEmpty()) {
            overload.tick(1_500_000_000L);
        }
        List<String> echo = List.of("echo", troubles.reason(Trouble.OVERLOAD));
        try (Program ada = Program.start("ada", directory, echo, Map.of())) {
            assertEquals(0, ada.awaitExit());
        }

        assertEquals(
                "[starved: an agent in ada.log runs up to 1.5 s late; an agent runs up to 1.5 s late] " + failure,
                Starvation.explain(failure, 1).getMessage());
    }

    @Test
    void namesOnlyASmallShareOfACore() {
        assertSame(failure, Starvation.explain(failure, 0.5));
        Throwable explained = Starvation.explain(failure, 0.2);
        assertEquals("[starved: a busy thread gets 20 % of a core] " + failure, explained.getMessage());
        assertSame(failure, explained.getCause());
    }
}
