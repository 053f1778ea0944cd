package io.murmur.sidecar.cli.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeysTest {
    @TempDir
    private Path directory;

    private Path file(String name, String permissions) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "a key\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw--w----", "rw-----w-", "rw-rw-rw-", "rw------x"})
    void rejectsAKeyFileOpenToOthersAndSuggestsChmod(String permissions) throws IOException {
        Path file = file("it's swarm.key", permissions);
        Failure failure = assertThrows(Failure.class, () -> InputFile.requirePrivate(file));
        assertEquals(Failure.MISUSE, failure.code());
        String message = String.valueOf(failure.getMessage());
        assertTrue(message.endsWith("chmod 600 '" + directory + "/it'\\''s swarm.key'"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "r--------", "r--r-----", "rwxr-x---"})
    void acceptsAKeyFileReadableByOwnerAndGroup(String permissions) throws IOException {
        Path file = file("swarm.key", permissions);
        assertDoesNotThrow(() -> InputFile.requirePrivate(file));
    }

    @Test
    void agentsThatStartConcurrentlyShareOneDevKey() throws Exception {
        int agents = 4;
        CyclicBarrier start = new CyclicBarrier(agents);
        try (ExecutorService threads = Executors.newFixedThreadPool(agents)) {
            for (int round = 0; round < 100; round++) {
                Path file = directory.resolve("home" + round).resolve("dev.key");
                List<Future<String>> keys = new ArrayList<>();
                for (int i = 0; i < agents; i++) {
                    keys.add(threads.submit(() -> {
                        start.await();
                        Keys.createDevKey(file);
                        return Files.readString(file);
                    }));
                }
                assertEquals(1, distinct(keys).size());
                try (Stream<Path> left = Files.list(file.getParent())) {
                    assertEquals(List.of(file), left.toList());
                }
            }
        }
    }

    private static Set<String> distinct(List<Future<String>> keys) throws ExecutionException, InterruptedException {
        Set<String> distinct = new HashSet<>();
        for (Future<String> key : keys) {
            distinct.add(key.get());
        }
        return distinct;
    }

    @Test
    void theDevKeyIsInHomeUnlessOnlyTheAccountHasOne() throws IOException {
        String home = directory.resolve("home").toString();
        String account = directory.resolve("account").toString();
        Path ofHome = Path.of(home, ".murmur", "dev.key");
        Path ofAccount = Path.of(account, ".murmur", "dev.key");
        assertEquals(ofHome, Keys.devKeyFile(home, account));
        assertEquals(ofAccount, Keys.devKeyFile("", account));

        Keys.createDevKey(ofAccount);
        assertEquals(ofAccount, Keys.devKeyFile(home, account));

        Keys.createDevKey(ofHome);
        assertEquals(ofHome, Keys.devKeyFile(home, account));
    }
}
