package io.murmur.sidecar.cli.base;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that answer for the whole swarm. */
public final class GatherOptions {
    @Option(names = "--group", description = "Answer for this agent's group only, without asking other groups.")
    private boolean group;

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description = "How long to wait for other groups, from 100ms to 1m (default: 3s).")
    private @Nullable String within;

    /** Returns the query parameters, each with a leading ampersand; empty without options. */
    public String parameters() {
        return (group ? "&group=true" : "") + (within == null ? "" : "&within=" + Client.escaped(within));
    }

    /** Sends a GET with these options. The path may have parameters of its own. */
    public String get(Client client, String path) {
        String target = path + parameters();
        return client.get(target.contains("?") ? target : target.replaceFirst("&", "?"), timeout());
    }

    /** Returns the value of {@code --within}; zero without it. */
    public Duration timeout() {
        return timeout(within);
    }

    /** Parses the value of a {@code --within} option; zero for null. */
    public static Duration timeout(@Nullable String within) {
        return within == null
                ? Duration.ZERO
                : StepTimeout.parse(within, "--within must be a duration such as 500ms or 2s, not " + within);
    }
}
