package io.murmur.sidecar.feature.census;

import static io.murmur.sidecar.trust.roll.TestRoll.AUTHORITY;
import static io.murmur.sidecar.trust.roll.TestRoll.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.sidecar.trust.roll.TestRoll;
import io.murmur.voting.census.proof.RollHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollLoaderTest {
    @Test
    void aReplacedFileIsLoadedAndAnInvalidOneIsReportedWithoutDisplacingTheRoll(@TempDir Path folder)
            throws IOException {
        Path file = folder.resolve("roll");
        CensusBoard board = new CensusBoard();
        RollLoader loader = new RollLoader(file, Authorities.of(AUTHORITY.publicKey()), board, Runnable::run);
        assertEquals("security.roll: there is no file " + file, loader.poll());
        assertNull(board.roll());

        RollHeader first = TestRoll.write(file, AUTHORITY, 1, 1).header();
        assertEquals("", loader.current().join());
        assertEquals("", loader.poll());

        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 200));
        assertContains(loader.current().join(), "is damaged: its end is missing");
        assertEquals(first, Objects.requireNonNull(board.roll()).header());

        RollHeader second = TestRoll.write(file, AUTHORITY, 1, 1, 1).header();
        assertEquals("", loader.current().join());
        assertEquals(second, Objects.requireNonNull(board.roll()).header());
    }

    @Test
    void aLoadThatBeganBeforeTheFileWasReplacedIsNotCurrent(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("roll");
        TestRoll.write(file, AUTHORITY, 1, 1);
        CensusBoard board = new CensusBoard();
        Queue<Runnable> loads = new ArrayDeque<>();
        RollLoader loader = new RollLoader(file, Authorities.of(AUTHORITY.publicKey()), board, loads::add);

        RollHeader second = TestRoll.write(file, AUTHORITY, 1, 1, 1).header();
        CompletableFuture<String> current = loader.current();
        loads.remove().run();
        assertFalse(current.isDone());
        loads.remove().run();
        assertEquals("", current.getNow("not loaded"));
        assertEquals(second, Objects.requireNonNull(board.roll()).header());
    }
}
