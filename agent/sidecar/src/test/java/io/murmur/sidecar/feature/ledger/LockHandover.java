package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.os.process.Processes;
import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Two commands that append their fencing tokens to one file under the same lock. The first ignores SIGTERM, and appends
 * from a background process until it is killed. If the two overlap, a lower token follows a higher one.
 */
record LockHandover(Path folder, String lock) {
    private static final String IGNORES_SIGTERM =
            "trap '' TERM; (for i in $(seq 2000); do echo $MURMUR_LOCK_TOKEN >>\"$0\"; sleep 0.05; done &); sleep 100";
    private static final String BRIEF = "echo $MURMUR_LOCK_TOKEN >>\"$0\"; sleep 0.3";

    String[] holder(String api, String ttl) {
        return words(api, ttl, IGNORES_SIGTERM);
    }

    String[] successor(String api) {
        return words(api, "2m", BRIEF);
    }

    private String[] words(String api, String ttl, String script) {
        return new String[] {"lock", lock, "--api=" + api, "--ttl=" + ttl, "--", "sh", "-c", script, file().toString()};
    }

    private Path file() {
        return folder.resolve(lock + ".tokens");
    }

    static CompletableFuture<CommandRun> run(String... words) {
        return CompletableFuture.supplyAsync(
                () -> CommandRun.of(words), Thread.ofPlatform().daemon()::start);
    }

    void awaitHolder() {
        Processes.await(lock + " is held", () -> !Processes.lines(file()).isEmpty());
    }

    /** Checks the file after both commands have exited. */
    void assertNoOverlap() {
        List<Long> tokens = Processes.lines(file()).stream().map(Long::valueOf).toList();
        assertEquals(2, tokens.stream().distinct().count(), "both commands of " + lock + " have run");
        assertEquals(tokens.stream().sorted().toList(), tokens, "the commands of " + lock + " overlap");
    }
}
