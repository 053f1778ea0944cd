package io.murmur.sim.program;

import io.murmur.config.text.ControlCharacters;
import java.util.Arrays;

/**
 * A program that threw or hung.
 *
 * @param nanos the simulated time
 * @param what the callback, the exception and the line of the program
 */
public record ProgramFailure(int agent, long nanos, String what) {
    private static final int TEXT_MAX = 500;

    /** Describes a failure by the innermost frame outside the JDK and the driver. */
    static ProgramFailure of(int agent, long nanos, String what, StackTraceElement[] stack) {
        String place = Arrays.stream(stack)
                .filter(frame -> frame.getModuleName() == null && !isMurmur(frame.getClassName()))
                .findFirst()
                .map(frame -> " at " + frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName()
                        + ":" + frame.getLineNumber() + ")")
                .orElse("");
        String text = what.length() > TEXT_MAX ? what.substring(0, TEXT_MAX) + "..." : what;
        return new ProgramFailure(agent, nanos, ControlCharacters.escape(text + place));
    }

    private static boolean isMurmur(String name) {
        return name.startsWith("io.murmur.program.")
                || name.startsWith("io.murmur.protocol.")
                || name.startsWith("io.murmur.crdt.")
                || name.startsWith("io.murmur.voting.")
                || name.startsWith("io.murmur.hierarchical.")
                || name.equals(ShardPrograms.class.getName())
                || name.equals(OwnReadings.class.getName());
    }

    /** Orders failures the same way on any number of threads. */
    boolean precedes(long otherNanos, int otherAgent) {
        return nanos == otherNanos ? agent < otherAgent : nanos < otherNanos;
    }
}
