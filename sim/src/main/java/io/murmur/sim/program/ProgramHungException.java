package io.murmur.sim.program;

/** A callback of a program did not return. A thread cannot be stopped, so the run is abandoned without a result. */
public final class ProgramHungException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ProgramHungException(String message) {
        super(message);
    }

    /** Returns this exception with the command that repeats the run. */
    public ProgramHungException withReplay(String command) {
        return new ProgramHungException(getMessage() + "\nReplay it with:  " + command);
    }
}
