package io.murmur.sidecar.cli.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.testing.CommandRun;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Runs a command in this JVM as if its standard output were a terminal. */
public final class Terminal {
    private Terminal() {}

    public static CommandRun run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StringWriter err = new StringWriter();
        int code = Murmur.run(new Output(out, () -> true), new PrintWriter(err, true), words);
        return new CommandRun(code, out.toString(UTF_8), err.toString());
    }
}
