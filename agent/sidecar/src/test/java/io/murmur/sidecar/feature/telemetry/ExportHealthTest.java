package io.murmur.sidecar.feature.telemetry;

import static io.murmur.sidecar.feature.log.Lines.loggerOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.health.Troubles.Report;
import io.murmur.telemetry.export.ExportListener.Cause;
import io.murmur.telemetry.export.ExportListener.Destination;
import io.murmur.telemetry.export.ExportListener.Failure;
import io.murmur.telemetry.export.ExportListener.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what an operator sees when the OTLP receiver fails and recovers. */
class ExportHealthTest {
    private static final String URL = "http://127.0.0.1:4318";
    private static final Logger LOG = loggerOf(Troubles.class);

    private final Troubles troubles = new Troubles();
    private final Lines lines = new Lines();
    private long now = 7;
    private final ExportHealth health = new ExportHealth(troubles, false, () -> now);

    @BeforeEach
    void listen() {
        LOG.addHandler(lines);
    }

    @AfterEach
    void stopListening() {
        LOG.removeHandler(lines);
    }

    private void advance(long seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    private static Destination destination(Kind kind) {
        return new Destination(kind, URL + "/v1/" + kind.name().toLowerCase(Locale.ROOT));
    }

    private void accept(Kind kind) {
        health.succeeded(destination(kind));
    }

    private void fail(Kind kind, int count) {
        health.failed(destination(kind), new Failure(Cause.UNANSWERED, "connection failed", count));
    }

    private List<Trouble> now() {
        return troubles.active().stream().map(Report::trouble).toList();
    }

    @Test
    void anOutageLogsOneLineAtItsStartAndOneAtItsEnd() {
        health.dropped(5);
        accept(Kind.METRICS);
        for (int i = 0; i < 360; i++) {
            fail(Kind.TRACES, 1);
            health.dropped(1);
            fail(Kind.METRICS, 0);
            fail(Kind.LOGS, 2);
            advance(10);
            assertEquals(List.of(Trouble.TELEMETRY), now());
        }
        accept(Kind.LOGS);
        accept(Kind.METRICS);
        accept(Kind.TRACES);
        accept(Kind.METRICS);
        assertEquals(List.of(), now());
        assertEquals(
                List.of(
                        "cannot export telemetry to " + URL
                                + "/v1/traces: connection failed. The agent keeps running and retries",
                        "telemetry export to " + URL + "/v1/traces recovered after 60 minutes; " + (360 * 3 + 360)
                                + " spans and log records were lost"),
                lines.seen);
    }

    @Test
    void theTroubleLastsWhileAnyDestinationFails() {
        fail(Kind.TRACES, 1);
        advance(3_600);
        accept(Kind.METRICS);
        assertEquals(List.of(Trouble.TELEMETRY), now());
        accept(Kind.TRACES);
        assertEquals(List.of(), now());
    }

    @Test
    void theTroubleNamesTheVariableOfEachSignalThatTheReceiverLacks() {
        for (Kind kind : List.of(Kind.LOGS, Kind.METRICS)) {
            health.failed(destination(kind), new Failure(Cause.UNSUPPORTED, "HTTP status 404", 0));
        }
        assertEquals(
                "cannot export telemetry to " + URL + "/v1/logs: HTTP status 404. The agent keeps running and retries."
                        + " If the receiver takes no logs, set OTEL_LOGS_EXPORTER=none."
                        + " If the receiver takes no metrics, set OTEL_METRICS_EXPORTER=none",
                troubles.reason(Trouble.TELEMETRY));
    }

    /** Captures log messages. */
    private static final class Lines extends Handler {
        private final List<String> seen = new ArrayList<>();

        @Override
        public void publish(LogRecord line) {
            seen.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
