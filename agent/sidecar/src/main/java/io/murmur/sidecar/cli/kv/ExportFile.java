package io.murmur.sidecar.cli.kv;

import static io.murmur.sidecar.cli.kv.ExportLine.require;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.FilterReader;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an export, with one line in memory. */
record ExportFile(InputFile input, FileChannel content) {
    static final String HEADER = "{\"murmurExport\":1}";

    private static final byte[] GZIP = {0x1F, (byte) 0x8B};
    private static final Pattern END = Pattern.compile("\\{\\s*\"(records|partial)\"");

    /** The last line, without which an export is truncated. {@code partial} says why it may lack values. */
    record End(long records, @Nullable String partial) {}

    /** Checks each record from the start of the file, and passes it on with its line number. */
    End read(BiConsumer<Integer, ExportLine> visitor) throws IOException {
        byte[] mark = Channels.newInputStream(content.position(0)).readNBytes(2);
        if (Arrays.equals(mark, GZIP)) {
            throw Failure.misuse(input + " is compressed with gzip: run `gunzip -c FILE | murmur import -`");
        }
        // A decoder that throws does so while it reads ahead, which would name the wrong line. JSON has no raw zero.
        var decoder = TextFile.charset(mark).newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        var lines = new LineNumberReader(
                new ShortLines(Channels.newReader(content.position(0), decoder.replaceWith("\0"), -1)));
        try {
            String first = next(lines).replace(" ", "");
            require(
                    first.equals(HEADER),
                    (first.isEmpty() ? "it is empty: " : "") + "expected " + HEADER + ", which starts an export");
            for (long count = 0; ; count++) {
                String text = next(lines);
                require(text.endsWith("}"), text.isEmpty() ? "the export is truncated" : "truncated, or not JSON");
                if (END.matcher(text).lookingAt()) {
                    End end = Json.readStrictly(text, End.class);
                    require(end.records == count, "records is " + end.records + ", but the file has " + count);
                    require(next(lines).isEmpty(), "the export has ended; import each file separately");
                    return end;
                }
                ExportLine line = Json.readStrictly(text, ExportLine.class);
                visitor.accept(lines.getLineNumber(), line.checked());
            }
        } catch (IllegalArgumentException e) {
            throw Failure.misuse(input + ":" + Math.max(1, lines.getLineNumber()) + ": " + e.getMessage());
        }
    }

    /** Refuses a line that no export has, before it fills the heap. */
    private static final class ShortLines extends FilterReader {
        private int length;

        ShortLines(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] buffer, int offset, int wanted) throws IOException {
            int count = in.read(buffer, offset, wanted);
            for (int i = offset; i < offset + count; i++) {
                length = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : length + 1;
            }
            require(
                    length <= TextFile.BYTES_MAX,
                    "a line has over " + (TextFile.BYTES_MAX >> 20) + " million characters");
            return count;
        }
    }

    /** Returns the next line that is not blank, or the empty string. A broken last character counts as truncation. */
    private static String next(LineNumberReader lines) {
        var rest = lines.lines().map(TextFile::withoutMark);
        String line = rest.filter(each -> !each.isBlank()).findFirst().orElse("");
        require(line.lastIndexOf(0, line.length() - 2) < 0, "the line is not UTF-8: save the file as UTF-8");
        return line.strip();
    }
}
