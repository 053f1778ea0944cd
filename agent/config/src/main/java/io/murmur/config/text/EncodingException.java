package io.murmur.config.text;

import java.io.IOException;

/** Reports bytes that are not text in a supported encoding. The message continues a sentence that names the input. */
public final class EncodingException extends IOException {
    private final int line;

    EncodingException(int line, String message) {
        super(message);
        this.line = line;
    }

    /** Returns the line of the first invalid byte, counted from 1, or 0 if the whole input is at fault. */
    public int line() {
        return line;
    }

    /** Returns the whole sentence about an input, such as a file. */
    public String about(Object input) {
        return input + (line == 0 ? " " : ", line " + line + ", ") + getMessage();
    }
}
