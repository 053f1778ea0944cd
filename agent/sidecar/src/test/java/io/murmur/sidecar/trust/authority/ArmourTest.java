package io.murmur.sidecar.trust.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ArmourTest {
    private static final Bytes CONTENT = random(200);
    private static final String TEXT = Armour.write("THING", CONTENT);

    private static Bytes random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return Bytes.of(bytes);
    }

    @Test
    void roundTripsContentOfAnyLength() throws SwarmFileException {
        for (int length = 0; length < 200; length++) {
            Bytes bytes = random(length);
            assertEquals(bytes, Armour.read("THING", ascii(Armour.write("THING", bytes))));
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static Arguments saved(String how, UnaryOperator<String> change) {
        return Arguments.of(how, change.apply(TEXT).getBytes(StandardCharsets.UTF_8));
    }

    /** The ways in which editors, mail programs and shells alter the text. */
    static Stream<Arguments> files() {
        return Stream.of(
                saved("Windows", text -> text.replace("\n", "\r\n")),
                saved("an old Mac", text -> text.replace("\n", "\r")),
                saved("no last line end", String::strip),
                saved("indented", text -> text.replaceAll("(?m)^", "\t  ")),
                saved("spaces behind", text -> text.replaceAll("(?m)$", "  ")),
                saved("spaces that do not break", text -> text.replaceAll("(?m)^", "\u00A0")),
                saved("empty lines", text -> text.replace("\n", "\n\n")),
                saved("one line", text -> text.replace("\n", " ")),
                saved("shorter lines", text -> text.replaceAll("(?m)^([A-Za-z0-9+/]{20})", "$1\n")),
                saved("a quoted mail", text -> "On Monday, Ann wrote:\n" + text.replaceAll("(?m)^", "> ")),
                saved("text around", text -> "Grüße!\n\n" + text + "\n--\nAnn"),
                saved("a byte order mark", text -> "\uFEFF" + text),
                Arguments.of("PowerShell", ("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_16LE)),
                Arguments.of("UTF-16", TEXT.getBytes(StandardCharsets.UTF_16)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void toleratesChangesByEditorsAndMailPrograms(String how, byte[] file) throws SwarmFileException {
        assertEquals(CONTENT, Armour.read("THING", file), how);
    }

    @Test
    void detectsEveryChangedCharacter() {
        byte[] good = ascii(TEXT);
        int first = TEXT.indexOf('\n') + 1;
        int last = TEXT.lastIndexOf("\n-----END");
        for (int at = first; at < last; at++) {
            if (good[at] != '\n') {
                byte[] bad = good.clone();
                bad[at] = (byte) (bad[at] == 'A' ? 'B' : 'A');
                assertTrue(failure(bad).isDamaged());
            }
        }
    }

    @Test
    void detectsEveryMissingCharacter() {
        for (int at = TEXT.indexOf('\n') + 1; at < TEXT.lastIndexOf("\n-----END"); at++) {
            if (TEXT.charAt(at) != '\n') {
                assertTrue(failure(ascii(TEXT.substring(0, at) + TEXT.substring(at + 1)))
                        .isDamaged());
            }
        }
    }

    private static SwarmFileException failure(byte[] file) {
        return assertThrows(SwarmFileException.class, () -> Armour.read("THING", file));
    }

    @Test
    void reportsWhyAFileIsUnreadable() {
        assertEquals(
                "is truncated: its last lines are missing",
                failure(Arrays.copyOf(ascii(TEXT), TEXT.length() / 2)).getMessage());
        assertEquals(
                "contains a murmur other thing, not a murmur thing",
                failure(ascii(Armour.write("OTHER THING", CONTENT))).getMessage());
        assertEquals("contains no murmur thing", failure(new byte[0]).getMessage());
        ByteArrayOutputStream two = new ByteArrayOutputStream();
        two.writeBytes(ascii(TEXT));
        two.writeBytes(ascii(TEXT));
        assertEquals(
                "contains more than one murmur thing: give each its own file",
                failure(two.toByteArray()).getMessage());
    }
}
