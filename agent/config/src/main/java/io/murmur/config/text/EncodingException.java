package io.murmur.config.text;

import java.io.IOException;

/**
 * Reports input that is not in a supported text encoding. The message is a predicate; {@link #about} adds the subject.
 */
public final class EncodingException extends IOException {
    private final int line;

    EncodingException(int line, String message) {
        super(message);
        this.line = line;
    }

    /** Returns the line of the first invalid byte, counted from 1, or 0 if the error concerns the entire input. */
    public int line() {
        return line;
    }

    /** Returns the complete message for an input, such as a file. */
    public String about(Object input) {
        return input + (line == 0 ? " " : ", line " + line + ", ") + getMessage();
    }
}
