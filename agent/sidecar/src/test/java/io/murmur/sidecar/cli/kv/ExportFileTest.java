package io.murmur.sidecar.cli.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportFileTest {
    private final Path file;

    ExportFileTest(@TempDir Path folder) {
        file = folder.resolve("export");
    }

    /** Returns an export of format 1, with every kind of record. */
    static String fixture() throws IOException {
        try (InputStream in = Objects.requireNonNull(ExportFileTest.class.getResourceAsStream("/export-1.jsonl"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private List<ExportLine> read(byte[] bytes) throws IOException {
        InputFile input = new InputFile(Files.write(file, bytes).toString());
        List<ExportLine> lines = new ArrayList<>();
        try (FileChannel content = input.seekable()) {
            new ExportFile(input, content).read((_, line) -> lines.add(line));
        }
        return lines;
    }

    private void assertRefused(String expected, byte[] bytes) {
        Failure failure = assertThrows(Failure.class, () -> read(bytes));
        assertEquals(Failure.MISUSE, failure.code());
        assertTrue(failure.lines().getFirst().contains(expected), failure.getMessage());
    }

    @Test
    void aFileFromWindowsHasTheSameRecords() throws IOException {
        List<ExportLine> expected = read(fixture().getBytes(UTF_8));
        assertEquals(16, expected.size());
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertEquals(expected, read(("\uFEFF" + fixture().replace("\n", " \r\n\r\n")).getBytes(charset)));
        }
    }

    @Test
    void anotherEncodingIsRefusedAtItsFirstLine() throws IOException {
        assertRefused(":8: the line is not UTF-8", fixture().getBytes(ISO_8859_1));
        assertRefused(":1: the line is not UTF-8", fixture().getBytes(UTF_16LE));
    }

    @Test
    void aFileThatIsCutAnywhereIsRefused() throws IOException {
        byte[] whole = fixture().strip().getBytes(UTF_8);
        for (int length = 0; length < whole.length; length++) {
            assertRefused(":", Arrays.copyOf(whole, length));
        }
        assertRefused(
                ":17: the export is truncated",
                fixture().replace("{\"records\":16}\n", "").getBytes(UTF_8));
    }

    @Test
    void missingAndExtraLinesAreRefused() throws IOException {
        assertRefused(
                ":17: records is 16, but the file has 15",
                fixture().replaceFirst(".*idle.*\n", "").getBytes(UTF_8));
        assertRefused(":19: the export has ended", fixture().repeat(2).getBytes(UTF_8));
        assertRefused(
                ":1: expected", fixture().replace("Export\":1", "Export\":2").getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"kind":"key","key":"a","value":"1"                        | truncated, or not JSON
            {"kind":"key","key":"a" "value":"1"}                       | column 25
            {"kind":"key","key":"a","value":"1","ttl":"1h"}            | the document has the unknown field "ttl"
            {"key":"a","value":"1"}                                    | kind is missing or unknown
            {"kind":"key","value":"1"}                                 | key must have 1 to 512 bytes
            {"kind":"key","key":"a"}                                   | every kind but set needs a value
            {"kind":"key","key":"a","value":"1","valueBase64":"AA=="}  | a key or value is given both
            {"kind":"key","key":"a","valueBase64":"AA?="}              | Illegal base64 character
            {"kind":"key","key":"a","value":"1","scope":"agent"}       | scope must be swarm or group
            {"kind":"key","key":"a","value":"1","endsMillis":9e15}     | endsMillis is more than 3650 days ahead
            {"kind":"set","key":"a"}                                   | only sets and maps need an element
            {"kind":"set","key":"a","element":""}                      | element must have 1 to 256 bytes
            {"kind":"set","key":"a","element":"b","endsMillis":1}      | only the kind key has
            {"kind":"counter","key":"a\\n","value":"1"}                | key must have 1 to 128 bytes
            {"kind":"counter","key":"a","value":"1.5"}                 | value must be a signed 64-bit integer
            {"kind":"maximum","key":"a","value":"9223372036854775808"} | value must be a signed 64-bit integer
            """)
    void aBadLineIsNamedWithItsCause(String line, String cause) {
        assertRefused(":3: " + cause, (ExportFile.HEADER + "\n\n" + line + "\n{\"records\":1}").getBytes(UTF_8));
    }
}
