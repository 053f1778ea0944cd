package io.murmur.sidecar.cli.ledger;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code murmur ledger watch}, a client of the server-sent events that reconnects when idle. */
@Command(
        name = "watch",
        description = "Follow committed changes, until interrupted. Exits with 3 if the agent is cut off.")
final class LedgerWatchCommand extends ApiCommand {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    private String prefix = "";

    @Option(
            names = "--since",
            paramLabel = "CURSOR",
            description = "Resume after a list or an earlier watch, at any agent.")
    private String since = "";

    @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            description = "Reconnect after this long without data, from 1s to 1h (default: 35s).")
    private String idleTimeout = "35s";

    @Override
    public Integer call() {
        Duration timeout = idleTimeout();
        InputStream events = connect(timeout);
        while (followUntilIdle(events)) {
            try {
                events = connect(timeout);
            } catch (Failure e) {
                throw e.code() == Failure.UNREACHABLE ? cutOff(String.valueOf(e.getMessage())) : e;
            }
        }
        if (count > 0) {
            throw new Failure(Failure.UNREACHABLE, "the agent closed the watch; resume it with --since " + since);
        }
        return 0;
    }

    private Duration idleTimeout() {
        try {
            Duration timeout =
                    Duration.ofNanos(ConfigDuration.parse(idleTimeout).nanos());
            if (timeout.toSeconds() >= 1 && timeout.compareTo(Duration.ofHours(1)) <= 0) {
                return timeout;
            }
        } catch (IllegalArgumentException | ArithmeticException _) {
            // Rejected below.
        }
        throw Failure.misuse("--idle-timeout must be a duration from 1s to 1h, not " + idleTimeout);
    }

    private InputStream connect(Duration timeout) {
        return client().stream("/v1/ledger-watch?prefix=" + Client.escaped(prefix), since, timeout);
    }

    /** Prints the events of one connection. Returns true if it timed out, and false if it was closed. */
    private boolean followUntilIdle(InputStream events) {
        try (events) {
            follow(new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8)));
            return false;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException;
        }
    }

    private Failure cutOff(String reason) {
        return new Failure(
                Failure.UNREACHABLE,
                "the watch is cut off: " + reason + "; resume it at any agent with --since " + since);
    }

    private void follow(BufferedReader lines) throws IOException {
        while (count > 0) {
            EventStream.Event event = EventStream.next(lines);
            since = event.id();
            print(event.type(), event.json());
        }
    }

    private void print(String event, String data) {
        if (event.equals("reset")) {
            throw Failure.negative("changes were missed: list the keys again");
        }
        if (event.equals("unavailable")) {
            throw cutOff(Json.read(data, ResetDocument.class).reason());
        }
        if (event.equals("change")) {
            count--;
            show(
                    data,
                    LedgerKeyDocument.class,
                    (key, out) ->
                            out.println(key.version() == 0 ? "delete " + key.key() : "put " + KeyCommands.format(key)));
        }
    }
}
