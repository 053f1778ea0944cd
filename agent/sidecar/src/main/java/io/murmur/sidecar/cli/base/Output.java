package io.murmur.sidecar.cli.base;

import io.murmur.config.text.ControlCharacters;
import io.murmur.disk.PipedFile;
import io.murmur.sidecar.api.http.Encodings;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writer through which all commands print. It differs from a plain {@link PrintWriter} in two ways:
 *
 * <ul>
 *   <li>It escapes control characters. {@code println} prints exactly one line; {@code print} keeps line feeds and tabs.
 *   <li>It throws an {@link OutputException} when a write fails.
 * </ul>
 */
public final class Output extends PrintWriter {
    private final Writer text;
    private final OutputStream bytes;
    private final BooleanSupplier terminal;
    private volatile boolean insideLine;

    Output(OutputStream bytes, BooleanSupplier terminal) {
        this(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), bytes, terminal);
    }

    private Output(Writer text, OutputStream bytes, BooleanSupplier terminal) {
        super(text);
        this.text = text;
        this.bytes = bytes;
        this.terminal = terminal;
    }

    /** Returns standard output. It bypasses {@code System.out}, which swallows errors. */
    public static Output standard() {
        return new Output(new FileOutputStream(FileDescriptor.out), StandardOutput::isTerminal);
    }

    /** Wraps a {@link PrintWriter}, which never reports a failed write. Raw bytes go to {@code System.out}. */
    public static Output to(PrintWriter writer) {
        return new Output(writer, System.out, () -> false);
    }

    /** Prints a file as {@link #printRaw} does. It is held in memory only for a terminal. */
    public void printFile(PipedFile file) throws IOException {
        if (terminal.getAsBoolean()) {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            file.copyTo(content);
            printRaw(content.toByteArray());
        } else {
            file.copyTo(bytes);
        }
    }

    /** Returns whether the output so far ends without a line feed. */
    public boolean isInsideLine() {
        return insideLine;
    }

    /** Prints a value and a line feed. Control characters are escaped only on a terminal. */
    public void printValue(byte[] value) {
        String shown = Encodings.displayBytes(value);
        String escaped = ControlCharacters.escapeKeepingLayout(shown);
        emit((escaped.equals(shown) || terminal.getAsBoolean() ? escaped : shown).concat("\n"));
    }

    /** Prints a value as {@link #printValue} does, but as one line on a terminal, where it could forge the next. */
    public void printValueAsLine(byte[] value) {
        String shown = Encodings.displayBytes(value);
        String escaped = ControlCharacters.escape(shown);
        emit((escaped.equals(shown) || terminal.getAsBoolean() ? escaped : shown).concat("\n"));
    }

    /** Prints raw bytes without a line feed. Control characters are escaped only on a terminal. */
    public void printRaw(byte[] value) {
        String decoded = new String(value, StandardCharsets.UTF_8);
        String escaped = ControlCharacters.escapeKeepingLayout(decoded);
        boolean harmless = escaped.equals(decoded) && decoded.indexOf('\uFFFD') < 0;
        if (!harmless && terminal.getAsBoolean()) {
            emit(escaped);
            return;
        }
        try {
            bytes.write(value);
            bytes.flush();
            insideLine = value.length == 0 ? insideLine : value[value.length - 1] != '\n';
        } catch (IOException e) {
            throw new OutputException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void println(@Nullable String line) {
        emit(ControlCharacters.escape(String.valueOf(line)).concat("\n"));
    }

    @Override
    public void println(@Nullable Object line) {
        println(String.valueOf(line));
    }

    @Override
    public void println() {
        emit("\n");
    }

    @Override
    public void write(String string, int offset, int length) {
        emit(ControlCharacters.escapeKeepingLayout(string.substring(offset, offset + length)));
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        write(new String(characters, offset, length));
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character));
    }

    private synchronized void emit(String string) {
        try {
            text.write(string);
            text.flush();
            insideLine = string.isEmpty() ? insideLine : !string.endsWith("\n");
        } catch (IOException e) {
            throw new OutputException(String.valueOf(e.getMessage()));
        }
    }
}
