package io.murmur.sidecar.trust.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
    /** As {@code printf %s secret | sha256sum} prints it. */
    private static final String HASH = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

    private final SecureRandom random = new SecureRandom();

    @TempDir
    private Path directory = Path.of("");

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("tokens"), text);
    }

    @Test
    void storesAPlainSha256OfTheToken() throws IOException {
        assertEquals("ada write " + HASH, Tokens.line("ada", AccessRole.WRITE, "secret"));
        Tokens tokens = Tokens.read(file("ada\twrite  " + HASH.toUpperCase(Locale.ROOT) + " \r\n"));
        assertEquals(new Caller("ada", AccessRole.WRITE), tokens.caller("secret"));
        assertEquals(Caller.ANONYMOUS, tokens.caller("Secret"));
        assertEquals(Caller.ANONYMOUS, tokens.caller(HASH), "the hash is not a valid token");
    }

    @Test
    void aByteOrderMarkIsSkipped() throws IOException {
        Tokens tokens = Tokens.read(file("\uFEFFada write " + HASH));
        assertEquals(new Caller("ada", AccessRole.WRITE), tokens.caller("secret"));
    }

    @Test
    void allowsSeveralTokensPerNameForRotation() throws IOException {
        List<String> generated = List.of(Tokens.generate(random), Tokens.generate(random));
        assertNotEquals(generated.getFirst(), generated.getLast());
        Tokens tokens = Tokens.read(file(Tokens.line("ada", AccessRole.READ, generated.getFirst()) + "\n"
                + Tokens.line("ada", AccessRole.ADMIN, generated.getLast())));
        assertEquals(AccessRole.READ, tokens.caller(generated.getFirst()).role());
        assertEquals(AccessRole.ADMIN, tokens.caller(generated.getLast()).role());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada " + HASH,
                "ada anonymous " + HASH,
                "ada root " + HASH,
                "ada read " + HASH + "00",
                "ada read 00",
                "a/b read " + HASH,
                "ada read " + HASH + " extra"
            })
    void reportsAMalformedLineByNumberWithoutEchoingIt(String line) throws IOException {
        Path file = file("# tokens\n" + line + "\n");
        String message = String.valueOf(
                assertThrows(IOException.class, () -> Tokens.read(file)).getMessage());
        assertTrue(message.startsWith(file + ":2: expected NAME ROLE HASH"), message);
        assertTrue(!message.contains(line), message);
    }

    @Test
    void rejectsAFileThatOthersCanWrite() throws IOException {
        Path file = file("ada read " + HASH);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        String message = String.valueOf(
                assertThrows(IOException.class, () -> Tokens.read(file)).getMessage());
        assertEquals(file + " is writable by other users; run: chmod go-w " + file, message);
    }
}
