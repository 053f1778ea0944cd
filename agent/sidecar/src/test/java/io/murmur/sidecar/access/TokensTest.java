package io.murmur.sidecar.access;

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
    private Path folder = Path.of("");

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("tokens"), text);
    }

    @Test
    void aLineHoldsTheHashThatOtherProgramsMakeToo() throws IOException {
        assertEquals("ada write " + HASH, Tokens.line("ada", AccessRole.WRITE, "secret"));
        Tokens tokens = Tokens.read(file("ada\twrite  " + HASH.toUpperCase(Locale.ROOT) + " \r\n"));
        assertEquals(new Caller("ada", AccessRole.WRITE), tokens.caller("secret"));
        assertEquals(Caller.STRANGER, tokens.caller("Secret"));
        assertEquals(Caller.STRANGER, tokens.caller(HASH), "a stolen file opens nothing");
    }

    @Test
    void aByteOrderMarkIsSkipped() throws IOException {
        Tokens tokens = Tokens.read(file("\uFEFFada write " + HASH));
        assertEquals(new Caller("ada", AccessRole.WRITE), tokens.caller("secret"));
    }

    @Test
    void oneNameMayHaveSeveralTokensSoThatTheyCanBeChanged() throws IOException {
        List<String> made = List.of(Tokens.make(random), Tokens.make(random));
        assertNotEquals(made.getFirst(), made.getLast());
        Tokens tokens = Tokens.read(file(Tokens.line("ada", AccessRole.READ, made.getFirst()) + "\n"
                + Tokens.line("ada", AccessRole.ADMIN, made.getLast())));
        assertEquals(AccessRole.READ, tokens.caller(made.getFirst()).role());
        assertEquals(AccessRole.ADMIN, tokens.caller(made.getLast()).role());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada " + HASH,
                "ada anybody " + HASH,
                "ada root " + HASH,
                "ada read " + HASH + "00",
                "ada read 00",
                "a/b read " + HASH,
                "ada read " + HASH + " extra"
            })
    void aWrongLineIsNamedAndNotRepeated(String line) throws IOException {
        Path file = file("# tokens\n" + line + "\n");
        String why = String.valueOf(
                assertThrows(IOException.class, () -> Tokens.read(file)).getMessage());
        assertTrue(why.startsWith(file + ":2: expected NAME ROLE HASH"), why);
        assertTrue(!why.contains(line), why);
    }

    @Test
    void aFileThatOthersMayWriteIsRefused() throws IOException {
        Path file = file("ada read " + HASH);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        String why = String.valueOf(
                assertThrows(IOException.class, () -> Tokens.read(file)).getMessage());
        assertEquals("others may write to " + file + "; mend it by: chmod go-w " + file, why);
    }
}
