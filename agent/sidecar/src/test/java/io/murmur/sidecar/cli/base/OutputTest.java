package io.murmur.sidecar.cli.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.sidecar.api.http.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Untrusted text cannot control a terminal, yet a pipe receives exact values. */
class OutputTest {
    private static final String HOSTILE = "a\u001b[31m\u009b\u202e\r\nb";

    record Note(String text) {}

    private static byte[] written(boolean terminal, Consumer<Output> printing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        printing.accept(new Output(bytes, () -> terminal));
        return bytes.toByteArray();
    }

    private static String printed(boolean terminal, Consumer<Output> printing) {
        return new String(written(terminal, printing), UTF_8);
    }

    @Test
    void aLineStaysOneLineWithoutControlCharacters() {
        assertEquals("a\\u001b[31m\\u009b\\u202e\\r\\nb\n", printed(false, out -> out.println(HOSTILE)));
        assertEquals("a\\u001b[31m\\u009b\\u202e\\r\nb", printed(false, out -> out.printf("%s", HOSTILE)));
    }

    @Test
    void textInAnyScriptIsUnchanged() {
        String text = "Zürich 東京 می\u200Cروم \uD83D\uDC69\u200D\uD83D\uDCBB";
        assertEquals(text + "\n", printed(true, out -> out.println(text)));
    }

    @Test
    void escapedJsonKeepsItsMeaning() {
        Note note = new Note(HOSTILE + "\u007f\u2028\uDB40\uDC67");
        assertEquals(note, Json.read(printed(false, out -> out.println(Json.text(note))), Note.class));
    }

    @Test
    void aValueIsExactInAPipeAndEscapedOnATerminal() {
        byte[] value = HOSTILE.getBytes(UTF_8);
        byte[] binary = {0, (byte) 0x9b, (byte) 0xff};
        assertEquals(HOSTILE + "\n", printed(false, out -> out.printValue(value)));
        assertArrayEquals(value, written(false, out -> out.printRaw(value)));
        assertArrayEquals(binary, written(false, out -> out.printRaw(binary)));
        String escaped = "a\\u001b[31m\\u009b\\u202e\\r\nb";
        assertEquals(escaped + "\n", printed(true, out -> out.printValue(value)));
        assertEquals(escaped, printed(true, out -> out.printRaw(value)));
        assertEquals("\\u0000\uFFFD\uFFFD", printed(true, out -> out.printRaw(binary)));
    }

    @Test
    void everyWayToPrintReportsAFailedWrite() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int unused) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                write(0);
            }
        };
        List<Consumer<Output>> ways = List.of(
                out -> out.println("a"),
                out -> out.print("a"),
                out -> out.printf("%d", 1),
                out -> out.printValue(new byte[] {'a'}),
                out -> out.printRaw(new byte[] {'a'}));
        ways.forEach(way -> assertThrows(OutputException.class, () -> way.accept(new Output(full, () -> false))));
    }
}
