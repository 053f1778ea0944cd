package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.Murmur;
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

    /** Runs a command that must succeed, and returns its output as {@link #assertSuccess} does. */
    public static String succeed(String... words) {
        return of(words).assertSuccess();
    }

    /** Runs a command against the API at an address. */
    public static CommandRun at(String api, String... words) {
        return of(Stream.concat(Stream.of(words), Stream.of("--api", api)).toArray(String[]::new));
    }

    /** Runs a command against an agent's API. */
    public static CommandRun at(Sidecar agent, String... words) {
        return at(api(agent), words);
    }

    /** Repeats a command until it succeeds, and returns standard output. */
    public static String soon(Sidecar agent, String... words) {
        return Eventually.read(() -> at(agent, words), run -> run.code == 0).out;
    }

    /** Returns the address of an agent's API, without a scheme. */
    public static String api(Sidecar agent) {
        return "127.0.0.1:" + Objects.requireNonNull(agent.api()).bound().getPort();
    }

    /** Asserts that the command succeeded, and returns standard output without the whitespace around it. */
    public String assertSuccess() {
        return expect(0).strip();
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
