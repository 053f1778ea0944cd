package io.murmur.program.driver;

/** A program threw an exception or an error, which is the cause. */
public final class ProgramException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ProgramException(String callback, Throwable cause) {
        super(callback + " threw " + cause, cause);
    }
}
