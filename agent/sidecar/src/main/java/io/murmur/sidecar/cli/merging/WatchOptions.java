package io.murmur.sidecar.cli.merging;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.EventStream;
import java.io.IOException;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options of a command that follows a watch. */
public final class WatchOptions {
    @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
    private long count = Long.MAX_VALUE;

    /** Prints each event of a watch as one line. */
    public <T> int follow(ApiCommand command, String path, Class<T> type, Function<T, String> format)
            throws IOException {
        EventStream.follow(command.client().stream(path, ""), count, (event, data) -> {
            if (event.equals("ready")) {
                return false;
            }
            boolean reset = event.equals("reset");
            if (command.json()) {
                command.out().println(data);
            } else {
                command.out()
                        .println(
                                reset
                                        ? "reset: changes were missed, read the current state again"
                                        : format.apply(Json.read(data, type)));
            }
            return !reset;
        });
        return 0;
    }
}
