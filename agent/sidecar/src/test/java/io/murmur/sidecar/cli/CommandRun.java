package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.run.Sidecar;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Objects;
import java.util.stream.Stream;

/** The exit code, standard output and standard error of a command run in this JVM. */
public record CommandRun(int code, String out, String err) {
    public static CommandRun of(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Murmur.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
        return new CommandRun(code, out.toString(), err.toString());
    }

    /** Runs a command against the API at an address. */
    public static CommandRun at(String api, String... words) {
        return of(Stream.concat(Stream.of(words), Stream.of("--api", api)).toArray(String[]::new));
    }

    /** Runs a command against an agent's API. */
    public static CommandRun at(Sidecar agent, String... words) {
        return at(api(agent), words);
    }

    /** Returns the address of an agent's API, without a scheme. */
    public static String api(Sidecar agent) {
        return "127.0.0.1:" + Objects.requireNonNull(agent.api()).bound().getPort();
    }

    /** Asserts the exit code, and returns standard output. */
    public String expect(int expected) {
        assertEquals(expected, code, this::toString);
        return out;
    }

    /** Asserts the exit code and that standard output is empty, and returns standard error. */
    public String expectError(int expected) {
        assertEquals("", expect(expected));
        return err;
    }
}
