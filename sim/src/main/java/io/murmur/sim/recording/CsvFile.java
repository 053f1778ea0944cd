package io.murmur.sim.recording;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A CSV file that successive runs append to. Cells are not quoted. */
final class CsvFile implements AutoCloseable {
    private static final int NANOS_PER_MICRO = 1_000;
    private static final int MICRO_DIGITS = 3;

    private final Path file;
    private final BufferedWriter out;

    /** Opens the file and writes the header. */
    CsvFile(Path file, String columns) {
        this.file = file;
        try {
            out = Files.newBufferedWriter(file);
        } catch (IOException e) {
            throw writeFailure(e);
        }
        write(columns);
    }

    private UncheckedIOException writeFailure(IOException e) {
        return new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
    }

    /** Writes a row. A null is an empty cell. */
    void row(@Nullable Object... cells) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            line.append(i == 0 ? "" : ",").append(cells[i] == null ? "" : cells[i]);
        }
        write(line);
    }

    private void write(CharSequence line) {
        try {
            out.append(line).append('\n');
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    /** Formats a duration as milliseconds with microsecond precision and no trailing zeros. */
    static String millis(long nanos) {
        return plain(BigDecimal.valueOf(nanos / NANOS_PER_MICRO, MICRO_DIGITS));
    }

    /** Formats a number without trailing zeros. */
    static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }

    /** Flushes the buffered rows so that they survive an interrupt. */
    void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }
}
